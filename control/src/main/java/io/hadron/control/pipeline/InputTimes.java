package io.hadron.control.pipeline;

import io.hadron.control.stream.ReadablePartition;
import java.time.InstantSource;

/**
 * Orders an event of one partition against the triggers of another. Partitions tell each other
 * ages, so their clocks need not agree, and the timestamps of producers do not count. In doubt the
 * trigger came first. Shard thread only.
 */
final class InputTimes {
    /** Clocks may run at rates that differ by this share. */
    private static final int DRIFT = 16;

    private final ReadablePartition partition;
    private final InstantSource clock;
    private final EndTimes appended = new EndTimes();
    private final EndTimes readable = new EndTimes();
    private boolean watching;

    InputTimes(ReadablePartition partition, InstantSource clock) {
        this.partition = partition;
        this.clock = clock;
    }

    /** Called in each turn. */
    void observe() {
        // The partitions of a mirror arrive in any order.
        if (partition.spec().mirror() != null) {
            return;
        }
        if (!watching) {
            watching = true;
            partition.onAppend(this::appended); // before the producer can have its answer
        }
        appended();
        readable.observe(
                nowMs(),
                Math.min(partition.log().committedEnd(), partition.intents().decidedEnd(0)));
    }

    private void appended() {
        appended.observe(nowMs(), partition.log().endOffset());
    }

    /** Returns for how long a record has been readable at least. */
    long ageMs(long offset) {
        long nowMs = nowMs();
        return nowMs - readable.reachedMs(offset, nowMs);
    }

    /** Shortens an age, so that it also holds on the clock of another node. */
    static long portable(long ageMs) {
        return ageMs <= 0 ? ageMs : Math.max(0, ageMs - ageMs / DRIFT - 2);
    }

    /** Returns an offset above all records that were acknowledged by a time. */
    long endAt(long timeMs) {
        long end = partition.log().endOffset();
        return partition.spec().mirror() != null ? end : appended.endAt(timeMs, end);
    }

    private long nowMs() {
        return clock.millis();
    }

    void close() {
        partition.onAppend(() -> {});
    }
}
