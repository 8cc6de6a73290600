package io.hadron.worker.sink;

import java.util.concurrent.TimeUnit;

/**
 * Remembers the size of the largest recent record. For Kafka's producers a stream's limit counts
 * compressed bytes, so a record can be far larger. Thread-safe.
 */
final class InflatedRecords {
    private static final long MEMORY_NANOS = TimeUnit.MINUTES.toNanos(10);

    private int largest;
    private long seenNanos;

    /** Rounds up to a power of two, so that growing records seldom change the window. */
    synchronized void outgrown(long bytes) {
        largest = Math.max(largest(), (int) Math.min(1 << 30, 2 * Long.highestOneBit(bytes - 1)));
        seenNanos = System.nanoTime();
    }

    /** Keeps the size while such records still arrive. */
    synchronized void fitted(long bytes) {
        if (largest() > 0 && bytes > largest / 2) {
            seenNanos = System.nanoTime();
        }
    }

    /** Returns 0 if all recent records were within the limit. */
    synchronized int largest() {
        return largest > 0 && System.nanoTime() - seenNanos < MEMORY_NANOS ? largest : 0;
    }
}
