package io.hadron.bench.load;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Checks that every measured record arrives exactly once and in order within its partition. Ignores
 * warm-up records. Not thread-safe.
 */
public final class SequenceCheck implements RecordSink {
    private final long expected;
    private final BitSet seen;
    private long[] newest = new long[0];
    private long distinct;
    private long duplicates;
    private long outOfOrder;
    private long foreign;

    /**
     * Creates a check.
     *
     * @param expected number of records; their sequence numbers are 0 to {@code expected - 1}
     */
    public SequenceCheck(long expected) {
        if (expected > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("too many records to check: " + expected);
        }
        this.expected = expected;
        seen = new BitSet((int) Math.min(expected, 1 << 24));
    }

    @Override
    public void accept(int partition, long offset, ByteBuffer value) {
        if (value.remaining() < LoadSpec.MIN_RECORD_SIZE) {
            foreign++;
            return;
        }
        long sequence = Payload.sequence(value);
        if (sequence < 0) {
            return;
        }
        if (sequence >= expected) {
            foreign++;
        } else if (seen.get((int) sequence)) {
            duplicates++;
        } else {
            seen.set((int) sequence);
            distinct++;
            order(partition, sequence);
        }
    }

    private void order(int partition, long sequence) {
        if (partition >= newest.length) {
            int old = newest.length;
            newest = Arrays.copyOf(newest, partition + 1);
            Arrays.fill(newest, old, newest.length, -1);
        }
        if (sequence < newest[partition]) {
            outOfOrder++;
        }
        newest[partition] = Math.max(newest[partition], sequence);
    }

    /** Returns whether all expected records have arrived. */
    public boolean complete() {
        return distinct == expected;
    }

    /** Returns the number of distinct measured records so far. */
    public long distinct() {
        return distinct;
    }

    /** Returns the result so far. */
    public Arrival arrival() {
        return new Arrival(expected, expected - distinct, duplicates, outOfOrder, foreign);
    }
}
