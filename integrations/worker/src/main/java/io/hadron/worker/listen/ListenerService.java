package io.hadron.worker.listen;

import io.hadron.plugin.Listener;
import io.hadron.plugin.ListenerFactory;
import io.hadron.worker.context.Scope;
import io.hadron.worker.host.PausableService;

/** Publishes the records of a listener. A pause closes the listener, so that senders notice it. */
public final class ListenerService extends PausableService {
    private final ListenerFactory factory;

    public ListenerService(Scope scope, ListenerFactory factory) {
        super(scope);
        this.factory = factory;
    }

    @Override
    protected void work() throws Exception {
        runUntilPause(this::listen);
    }

    private boolean listen() throws Exception {
        try (PublishingEmitter out = new PublishingEmitter(scope);
                Listener listener = factory.open(scope.context())) {
            try {
                listener.run(out);
                return true;
            } finally {
                // Closing waits for the last records.
                var _ = Thread.interrupted();
                scope.activity().note("");
            }
        }
    }
}
