package io.hadron.client.internal.consume;

import io.hadron.client.internal.cluster.Wait;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The partitions whose leaders have reported a wait. They share their notices, since one outage
 * holds all of them. Runs on the event loop.
 */
final class PartitionWaits {
    private final Wait wait;
    private final ConcurrentSkipListMap<Integer, String> causes = new ConcurrentSkipListMap<>();

    PartitionWaits(Wait wait) {
        this.wait = wait;
    }

    /** Takes the cause that came with a push; empty = the partition does not wait. */
    void pushed(int partition, String cause) {
        if (!cause.isEmpty()) {
            causes.put(partition, cause);
            wait.lasts(cause);
        } else {
            end(partition, true);
        }
    }

    /** The leader of a new session reports its own waits. */
    void lost(int partition) {
        end(partition, false);
    }

    private void end(int partition, boolean worked) {
        if (!causes.isEmpty() && causes.remove(partition) != null && causes.isEmpty()) {
            wait.over(worked);
        }
    }

    /** Returns the cause of the lowest waiting partition, or null. Any thread. */
    @Nullable String cause() {
        Map.Entry<Integer, String> first = causes.firstEntry();
        return first == null ? null : first.getValue();
    }
}
