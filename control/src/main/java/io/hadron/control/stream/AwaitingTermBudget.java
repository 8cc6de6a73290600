package io.hadron.control.stream;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory for batches that wait for new leaders, over all partitions of the node.
 * Thread-safe.
 */
public final class AwaitingTermBudget {
    private final long limit;
    private final AtomicLong used = new AtomicLong();

    /**
     * @param limit in bytes; 0 = batches never wait
     */
    public AwaitingTermBudget(long limit) {
        this.limit = limit;
    }

    boolean take(long bytes) {
        if (used.addAndGet(bytes) <= limit) {
            return true;
        }
        used.addAndGet(-bytes);
        return false;
    }

    void give(long bytes) {
        used.addAndGet(-bytes);
    }

    /** Bytes of the batches that are waiting. */
    public long used() {
        return used.get();
    }
}
