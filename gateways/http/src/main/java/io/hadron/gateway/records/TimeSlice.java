package io.hadron.gateway.records;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Interrupts a long computation. Nothing preempts a virtual thread, and the node's own duties, such
 * as a fail-over, share its few carriers.
 */
final class TimeSlice {
    private static final long NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

    private long begunNanos = System.nanoTime();

    void pauseIfSpent() {
        if (System.nanoTime() - begunNanos > NANOS) {
            // After a yield, the carrier may prefer this thread to those that wait.
            LockSupport.parkNanos(PAUSE_NANOS);
            begunNanos = System.nanoTime();
        }
    }
}
