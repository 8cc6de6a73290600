package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineLogCodec;

/** Sums up the keys of a pipeline's rows in a fixed size. Part of the stored format. */
public final class KeyLoadSketch {
    private static final int BITS = 10;

    // The heap for an instance that leaves its row, beyond the size of that row.
    private static final int INSTANCE_BYTES = 640;
    private static final int LIST_RECORD_BYTES = 128;

    // A slot is full at this size above a multiple of the mean. The limit does not follow the heap,
    // or a follower could keep far more instances resident than its leader has room for.
    private static final long FULL_BYTES = 8 << 20;
    private static final int FULL_MEANS = 4;

    /** Events take up to this multiple of a load until their checkpoints are written. */
    private static final int PEAK = 3;

    // A slot is also full above this share of all slots. Its peak would then need more heap than
    // all rows save, on each of many partitions.
    private static final int FULL_SHARE = 6;
    private static final long SMALL_BYTES = 4 << 10;

    /** The heap that the instances would take, by a hash of their key. Empty without instances. */
    private long[] loads = {};

    private long sum;

    /** -1 = not known. */
    private long largest;

    /**
     * The partitioning hash of the first key, and the greatest divisor of its distances to all
     * others.
     */
    private int hash;

    private int stride;

    private static int slot(long keyHash) {
        return (int) ((keyHash * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - BITS));
    }

    void count(PipelineInstance instance, int rowBytes, int sign) {
        long keyHash = instance.keyHash;
        int next = (int) (keyHash >>> 32) & Integer.MAX_VALUE;
        if (sum == 0) {
            loads = new long[1 << BITS];
            hash = next;
            stride = 0;
        }
        for (int other = Math.abs(next - hash); other != 0; ) {
            int remainder = stride % other;
            stride = other;
            other = remainder;
        }
        long load =
                sign
                        * (LIST_RECORD_BYTES * InstancePacking.listRecords(instance)
                                + INSTANCE_BYTES
                                + rowBytes);
        loads[slot(keyHash)] += load;
        sum += load;
        largest = -1;
        if (sum == 0) {
            loads = new long[0];
        }
    }

    boolean mayHave(long keyHash) {
        return sum > 0 && loads[slot(keyHash)] > 0;
    }

    /** Tells whether the key may have as many rows as one event should change. */
    boolean isFull(long keyHash) {
        return sum > 0
                && keyHash != InputEvent.NO_KEY
                && loads[slot(keyHash)] > Math.min(fullBytes(), SMALL_BYTES + sum / FULL_SHARE);
    }

    private long fullBytes() {
        return FULL_BYTES + FULL_MEANS * (sum >> BITS);
    }

    /**
     * Returns the heap to reserve for the events of any one key. A slot may be overfull from before
     * the pipeline took events. Its excess counts once, or a revision could stop other pipelines.
     */
    long peakBytes() {
        return largestBytes() + (PEAK - 1) * Math.min(largestBytes(), fullBytes());
    }

    /** Returns an upper bound of the heap for the instances of any one key. */
    long largestBytes() {
        if (largest < 0) {
            largest = 0;
            for (long load : loads) {
                largest = Math.max(largest, load);
            }
        }
        return largest;
    }

    /** Tells whether publishers may choose another partition for one of the keys. */
    public boolean mayHaveGuests(int partition, int partitions) {
        return sum > 0 && (hash % partitions != partition || stride % partitions != 0);
    }

    void write(ByteWriter out) {
        out.writeNumber(sum);
        if (sum > 0) {
            PipelineLogCodec.numbers(out, hash, stride);
        }
        for (int slot = 0; slot < loads.length; slot++) {
            if (loads[slot] > 0) {
                PipelineLogCodec.numbers(out, slot, loads[slot]);
            }
        }
    }

    void read(ByteReader in) {
        sum = in.readNumber();
        if (sum > 0) {
            hash = in.readInt();
            stride = in.readInt();
            loads = new long[1 << BITS];
            largest = -1;
        }
        for (long left = sum; left > 0; ) {
            int slot = in.readInt();
            loads[slot] = in.readNumber();
            left -= loads[slot];
        }
    }
}
