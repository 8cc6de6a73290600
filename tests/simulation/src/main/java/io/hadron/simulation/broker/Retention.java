package io.hadron.simulation.broker;

import io.hadron.control.stream.StreamController;
import java.util.HashMap;
import java.util.Map;

/** Records how far retention was allowed to trim each log. Survives the broker's processes. */
public final class Retention {

    private final Map<Long, Long> allowed = new HashMap<>();
    private boolean stopped;

    /** Deletes as a client's trim does: exactly in a dense stream, and otherwise by batches. */
    public static void delete(StreamController partition, long before) {
        if (partition.spec().isDense()) {
            partition.start().follow(before);
        } else {
            partition.trim(before, _ -> {});
        }
    }

    void allowed(long group, long lowMark) {
        allowed.merge(group, lowMark, Math::max);
    }

    /** The highest allowed low mark of the group's log. */
    public long allowed(long group) {
        return allowed.getOrDefault(group, 0L);
    }

    /** Keeps all records from now on. */
    public void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }
}
