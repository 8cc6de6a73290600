package io.hadron.worker.outbox;

import io.hadron.client.Event;
import io.hadron.outbox.Connector;
import io.hadron.outbox.OutboxException;
import io.hadron.outbox.Supervisor;
import io.hadron.plugin.Context;
import io.hadron.plugin.Unusable;
import io.hadron.worker.context.Scope;
import io.hadron.worker.host.PausableService;
import io.hadron.worker.turn.RowIdentities;
import java.util.Map;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the connector for an out table. The lock in the database lets one worker publish; the others
 * stand by.
 */
public final class OutboxService extends PausableService implements Supervisor {
    /** The name in documents. The type has no factory, since it needs the worker's client. */
    public static final String TYPE = "outbox";

    private final Context context;
    private final String output;
    private @Nullable RowIdentities batch;

    public OutboxService(Scope scope) {
        super(scope);
        this.context = scope.context();
        this.output = scope.output().orElseThrow();
    }

    @Override
    protected boolean isAble() {
        return !scope.lowMemory();
    }

    @Override
    protected void work() throws Exception {
        try {
            Connector connector =
                    new Connector(
                            OutboxSettings.of(context, output),
                            scope.client(),
                            scope.document().namespace(),
                            this::say,
                            this);
            runUntilPause(Executors.callable(connector::run));
        } catch (OutboxException e) {
            throw new Unusable(e.getMessage() + "; " + e.advice() + ".");
        } finally {
            scope.activity().note("");
            succeeded();
        }
    }

    @Override
    public String urlSetting() {
        return "the Account's endpoint";
    }

    private void say(String text) {
        scope.activity().note(text);
        scope.activity().warn(text);
    }

    @Override
    public Map<String, String> login() {
        return OutboxSettings.login(context);
    }

    /** The author of the document has shown a right only to its output. */
    @Override
    public boolean allows(String stream) {
        return stream.equals(output);
    }

    @Override
    public void beforeBatch() throws InterruptedException {
        context.permit();
        batch = null;
    }

    @Override
    public Event identified(Event row) {
        if (batch == null) {
            batch = new RowIdentities(scope, output);
        }
        return batch.identified(row);
    }

    @Override
    public void afterBatch(int published, int refused) {
        scope.activity().progressed(published);
        context.count("refused", refused);
    }

    @Override
    public void failed(String problem) {
        scope.activity()
                .retrying(
                        this,
                        new IllegalStateException(problem.endsWith(".") ? problem : problem + "."));
    }

    @Override
    public void succeeded() {
        scope.activity().recovered(this);
    }
}
