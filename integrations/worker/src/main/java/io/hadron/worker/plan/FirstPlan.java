package io.hadron.worker.plan;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.core.model.Owned;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Task;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.time.Instant;

/**
 * Publishes the planner's first message. Workers race for the id {@code plan} in {@code seen}, and
 * the losers roll back.
 */
public final class FirstPlan {
    /** The kind and the id of the planner's task. */
    public static final String PLAN = "plan";

    /**
     * With {@code maxAge} the stream forgets the id. It then refuses this old timestamp, whereas a
     * new one would start a second planner.
     */
    private static final long TIMESTAMP = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();

    /** A reset makes a new group, and needs a moment to pause it again. */
    private static final Duration AFTER_RESET = Duration.ofSeconds(1);

    private FirstPlan() {}

    /**
     * Does nothing if the document has had its first message. After an exception, call it again.
     */
    public static void publish(HadronClient client, Document document) {
        publish(
                client,
                document.owned(Owned.SEEN),
                document.owned(Owned.TASKS),
                document.spec().reset() == null ? Duration.ZERO : AFTER_RESET);
    }

    static void publish(HadronClient client, String seen, String tasks, Duration delay) {
        Event task = Task.of(PLAN, PLAN, new byte[0]).event();
        try {
            client.inTransaction(
                    Duration.ofSeconds(10),
                    tx -> {
                        if (tx.publish(
                                        seen,
                                        Event.record(null, new byte[0])
                                                .id(PLAN)
                                                .timestamp(TIMESTAMP))
                                .duplicate()) {
                            throw new Planned();
                        }
                        tx.publish(tasks, delay.isZero() ? task : task.deliverAfter(delay));
                    });
        } catch (Planned _) {
            // Another worker was first.
        } catch (HadronException e) {
            if (!(e.getCause() instanceof HadronException cause
                    && cause.code() == ErrorCode.ID_TOO_OLD)) {
                throw e;
            }
        }
    }

    private static final class Planned extends RuntimeException {}
}
