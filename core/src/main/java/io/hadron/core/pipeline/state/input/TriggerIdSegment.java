package io.hadron.core.pipeline.state.input;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import java.util.Arrays;

/** Sorted {@link TriggerIds} that are forgotten together. Part of the stored format. */
public final class TriggerIdSegment {
    static final int MOST_IDS = 16_384;
    static final long[] NO_IDS = {};

    final long firstMs;
    long lastMs;
    int size;

    /** Empty once the {@link TriggerIdIndex} has them all. */
    long[] ids = NO_IDS;

    /** The number of the segment's row; 0 = it has none. */
    long row;

    /** The index has this many of the ids, from the lowest on. */
    int indexed;

    /** The segment belongs to an unfinished round of a copy, so its ids do not count yet. */
    boolean staged;

    /** The exports that have yet to send the segment. Not stored. */
    int readers;

    /**
     * The partitioning hash of the first key, and the greatest divisor of its distances to all
     * others.
     */
    private int hash = -1;

    private int stride;

    TriggerIdSegment(long firstMs) {
        this.firstMs = firstMs;
        this.lastMs = firstMs;
    }

    boolean isResident() {
        return ids.length >= size;
    }

    void noteKey(long keyHash) {
        int next = (int) (keyHash >>> 32) & Integer.MAX_VALUE;
        hash = hash < 0 ? next : hash;
        for (int other = Math.abs(next - hash); other != 0; ) {
            int remainder = stride % other;
            stride = other;
            other = remainder;
        }
    }

    boolean hasGuests(int partition, int partitions) {
        return hash >= 0 && (hash % partitions != partition || stride % partitions != 0);
    }

    int find(long id) {
        return Arrays.binarySearch(ids, 0, size, id);
    }

    void insert(long id) {
        int at = -find(id) - 1;
        if (size == ids.length) {
            ids = Arrays.copyOf(ids, Math.min(MOST_IDS, size + size / 8 + 4));
        }
        System.arraycopy(ids, at, ids, at + 1, size++ - at);
        ids[at] = id;
    }

    /** Otherwise a search in the heap and one in the index could differ. */
    public boolean isWellFormed() {
        for (int i = 1; i < size; i++) {
            if (ids[i - 1] >= ids[i]) {
                return false;
            }
        }
        return size <= MOST_IDS;
    }

    TriggerIdSegment copy() {
        TriggerIdSegment copy = new TriggerIdSegment(firstMs);
        copy.lastMs = lastMs;
        copy.ids = ids.clone();
        copy.size = size;
        copy.hash = hash;
        copy.stride = stride;
        return copy;
    }

    void writeHead(ByteWriter out) {
        PipelineLogCodec.numbers(out, firstMs, lastMs, hash + 1L, stride);
    }

    static TriggerIdSegment readHead(ByteReader in) {
        TriggerIdSegment segment = new TriggerIdSegment(in.readNumber());
        segment.lastMs = in.readNumber();
        segment.hash = (int) (in.readNumber() - 1);
        segment.stride = in.readInt();
        return segment;
    }

    void write(ByteWriter out) {
        writeHead(out);
        out.writeNumber(size);
        for (int i = 0; i < size; i++) {
            out.writeSigned(ids[i] - (i == 0 ? 0 : ids[i - 1]));
        }
    }

    public static TriggerIdSegment read(ByteReader in) {
        TriggerIdSegment segment = readHead(in);
        segment.size = in.readCount(1);
        segment.ids = new long[segment.size];
        for (int i = 0; i < segment.size; i++) {
            segment.ids[i] = in.readSigned() + (i == 0 ? 0 : segment.ids[i - 1]);
        }
        return segment;
    }
}
