package io.hadron.server.cluster;

import io.hadron.core.cluster.MetadataCommand.NewLeader;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for new leaders to serve, for a bounded time. Blocks, on virtual threads. */
final class Takeover {
    private static final long POLL_MS = 2;

    /** Time for clients to send their delayed writes, before idle groups occupy all nodes. */
    private static final long LULL_MS = 150;

    private Takeover() {}

    /** Waits until all leaders serve. Returns false after {@code deadlineNanos}. */
    static boolean await(
            Supplier<MetadataView> metadata, List<NewLeader> leaders, long deadlineNanos)
            throws InterruptedException {
        return await(() -> areServed(metadata.get(), leaders), deadlineNanos);
    }

    /** The pause between the groups in use and the idle ones. */
    static void lull() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(LULL_MS);
    }

    private static boolean areServed(MetadataView now, List<NewLeader> leaders) {
        return leaders.stream()
                .allMatch(leader -> {
                    ControlGroup group = now.controlGroup(leader.group());
                    return group == null
                            || (group.term() > leader.expectedTerm() && group.isEstablished());
                });
    }

    static boolean await(BooleanSupplier condition, long deadlineNanos)
            throws InterruptedException {
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadlineNanos) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        return true;
    }
}
