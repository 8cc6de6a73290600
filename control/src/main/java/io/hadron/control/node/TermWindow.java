package io.hadron.control.node;

import io.hadron.control.log.ReplicaLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Limits the terms that a shard recovers in the background. The queues of followers, disks and the
 * cluster controller then stay short for the partitions in use. Shard thread only.
 */
final class TermWindow {
    /** A term that cannot be established must not hold up the others for longer. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Begun(ReplicaLog log, long nanos) {}

    private final int size;
    private final List<Begun> terms = new ArrayList<>();

    TermWindow(int size) {
        this.size = size;
    }

    void add(ReplicaLog log, long nowNanos) {
        terms.add(new Begun(log, nowNanos));
    }

    /** Returns the number of terms that may begin. */
    int room(long nowNanos) {
        terms.removeIf(term -> term.log().isServing() || nowNanos - term.nanos() >= PATIENCE_NANOS);
        return size - terms.size();
    }

    void clear() {
        terms.clear();
    }
}
