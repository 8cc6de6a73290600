package io.hadron.worker.turn;

import java.util.concurrent.TimeUnit;

/** Finds freezes of the process by the gaps between the ticks of its clock thread. Thread-safe. */
final class Freezes {
    /** Well below the lease: a false alarm only publishes one task again. */
    private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private long tickNanos;
    private long thawNanos;

    Freezes(long nowNanos) {
        tickNanos = nowNanos;
        thawNanos = nowNanos;
    }

    synchronized void tick(long nowNanos) {
        if (nowNanos - tickNanos > GAP_NANOS) {
            thawNanos = nowNanos;
        }
        tickNanos = nowNanos;
    }

    /** Also finds a freeze after which the caller has woken before the clock thread. */
    synchronized boolean anyBetween(long fromNanos, long nowNanos) {
        return thawNanos - fromNanos > 0 || nowNanos - tickNanos > GAP_NANOS;
    }
}
