package io.hadron.bench.load;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The schedule of records at a fixed rate. Latency counts from the scheduled time, not from the
 * actual sending: otherwise, a stalled broker that delays the sender would look fast.
 */
public record Pace(long startNanos, double nanosPerRecord) {
    public static Pace of(double rate, long startNanos) {
        return new Pace(startNanos, rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / rate);
    }

    /** Waits until a record is due. Returns the scheduled time. */
    public long await(long index) {
        if (nanosPerRecord == 0) {
            return System.nanoTime();
        }
        long due = startNanos + (long) (index * nanosPerRecord);
        long wait = due - System.nanoTime();
        while (wait > 0) {
            LockSupport.parkNanos(wait);
            wait = due - System.nanoTime();
        }
        return due;
    }
}
