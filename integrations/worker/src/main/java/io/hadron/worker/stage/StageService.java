package io.hadron.worker.stage;

import io.hadron.client.StageHandler;
import io.hadron.client.StageWorker;
import io.hadron.core.model.WorkSpec;
import io.hadron.worker.context.Scope;
import io.hadron.worker.host.PausableService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Works on a stage, except while the connector is paused or memory is low. */
public final class StageService extends PausableService {
    private static final int MAX_IN_FLIGHT = 4_096;

    /** Sizes the window. The client bounds the bytes of larger tasks, such as joins. */
    private static final int EVENT_BYTES = 1 << 20;

    private final WorkSpec spec;
    private final Attempts attempts;

    /** The scope closes a handler that is {@link AutoCloseable}. */
    public StageService(Scope scope, StageHandler handler) {
        super(scope);
        this.spec = scope.document().spec();
        this.attempts =
                new Attempts(scope, Objects.requireNonNull(handler, "the factory returned null"));
        if (handler instanceof AutoCloseable resource) {
            var _ = scope.own(resource);
        }
    }

    @Override
    protected boolean isAble() {
        return !scope.lowMemory();
    }

    /** A resume does not wait for the tasks that began before the pause. */
    @Override
    protected void work() throws InterruptedException {
        List<Thread> draining = new ArrayList<>(List.of(serve()));
        while (!draining.isEmpty()) {
            if (draining.getFirst().join(scope.timing().poll())) {
                draining.removeFirst();
            } else if (mayTake()) {
                draining.add(serve());
            }
            attempts.interruptLate();
        }
        if (attempts.unusable().isPresent()) {
            throw attempts.unusable().orElseThrow();
        }
    }

    private boolean mayTake() throws InterruptedException {
        return goesOn() && attempts.unusable().isEmpty();
    }

    /** Takes tasks until a pause or a stop. Returns the thread that waits for the running ones. */
    private Thread serve() throws InterruptedException {
        StageWorker worker =
                scope.client()
                        .stage(
                                scope.document().namespace() + "/" + spec.pipeline(),
                                Objects.requireNonNull(spec.stageName()))
                        .name(scope.worker())
                        .maxInFlight(inFlight())
                        .onError((what, error) ->
                                scope.activity().mishap(new IllegalStateException(what, error)))
                        .handle(attempts);
        Thread closing = Thread.ofVirtual().name("stage-close").unstarted(worker::drain);
        try {
            while (mayTake() && !worker.await(Duration.ZERO)) {
                attempts.interruptLate();
            }
        } finally {
            // The client ignores interrupts while it waits for handlers.
            closing.start();
        }
        return closing;
    }

    /** The time of a task runs while it waits for a permit, so a low rate allows fewer tasks. */
    private int inFlight() {
        double rate =
                Stream.concat(Stream.of(scope.document()), Stream.ofNullable(scope.account()))
                        .mapToDouble(each -> each.spec().rate())
                        .filter(each -> each > 0)
                        .reduce(MAX_IN_FLIGHT, Math::min);
        return scope.window(Math.min(spec.parallel(), (int) Math.ceil(rate)), EVENT_BYTES);
    }

    @Override
    public void close() {
        attempts.abort();
    }
}
