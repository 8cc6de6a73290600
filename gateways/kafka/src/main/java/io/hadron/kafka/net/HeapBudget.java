package io.hadron.kafka.net;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the heap of parsed requests, which may be many times their size on the wire. Any thread.
 */
final class HeapBudget {
    /** Heartbeats and small publishes pass while large requests fill the budget. */
    private static final long FREE_BYTES = 8 << 10;

    private final long limit;
    private final AtomicLong used = new AtomicLong();

    HeapBudget(long limit) {
        this.limit = limit;
    }

    long limit() {
        return limit;
    }

    void take(long bytes) {
        if (bytes > FREE_BYTES && used.addAndGet(bytes) > limit) {
            used.addAndGet(-bytes);
            throw new RefusedFrame("the requests under way fill a quarter of the heap");
        }
    }

    void release(long bytes) {
        if (bytes > FREE_BYTES) {
            used.addAndGet(-bytes);
        }
    }
}
