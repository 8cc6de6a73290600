package io.hadron.client.internal.consume;

import io.hadron.client.internal.cluster.Wait;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The partitions whose leaders have reported a wait. They share their notices, since one outage
 * holds all of them. Runs on the event loop.
 */
final class PartitionWaits {
    /**
     * A leader repeats its report. The end of a wait reaches only the members that get messages.
     */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Report(String cause, long nanos) {
        boolean isOld() {
            return System.nanoTime() - nanos > VALID_NANOS;
        }
    }

    private final Wait wait;
    private final Map<Integer, Report> causes = new ConcurrentSkipListMap<>();

    PartitionWaits(Wait wait) {
        this.wait = wait;
    }

    /** Takes the cause that came with a push; empty = the partition does not wait. */
    void pushed(int partition, String cause) {
        if (!cause.isEmpty()) {
            causes.put(partition, new Report(cause, System.nanoTime()));
            wait.lasts(cause);
        } else {
            end(partition, true);
        }
    }

    void tell(String event) {
        wait.tell(event);
    }

    /** The leader of a new session reports its own waits. */
    void lost(int partition) {
        end(partition, false);
    }

    private void end(int partition, boolean worked) {
        if (!causes.isEmpty() && causes.remove(partition) != null && cause() == null) {
            causes.clear();
            wait.over(worked);
        }
    }

    /** Returns the cause of the lowest waiting partition, or null. Any thread. */
    @Nullable String cause() {
        return causes.values().stream()
                .filter(report -> !report.isOld())
                .map(Report::cause)
                .findFirst()
                .orElse(null);
    }
}
