package io.hadron.core.partition.ids;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;

/** Hashes of text ids with their offsets, in the order of arrival. */
final class HashChunk {
    static final int CAPACITY = 1024;
    static final int FIELDS = 3;

    /** For each id the two halves of its hash, and its offset or {@link IdIndex#ABSENT}. */
    private final long[] slots = new long[FIELDS * CAPACITY];

    private int size;
    private int live;
    private long writtenMs;
    private long maxTimestampMs;
    private long firstOffset = Long.MAX_VALUE;
    private long offsetEnd;

    static HashChunk decode(byte[] stored) {
        HashChunk chunk = new HashChunk();
        LongBuffer in = ByteBuffer.wrap(stored).asLongBuffer();
        long writtenMs = in.get();
        long maxTimestampMs = in.get();
        while (in.hasRemaining()) {
            chunk.add(new RecordId(in.get(), in.get()), in.get(), maxTimestampMs, writtenMs);
        }
        return chunk;
    }

    byte[] encoded() {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES * (2 + FIELDS * size));
        out.asLongBuffer().put(writtenMs).put(maxTimestampMs).put(slots, 0, FIELDS * size);
        return out.array();
    }

    void add(RecordId id, long offset, long timestampMs, long nowMs) {
        slots[FIELDS * size] = id.high();
        slots[FIELDS * size + 1] = id.low();
        slots[FIELDS * size + 2] = offset;
        size++;
        writtenMs = Math.max(writtenMs, nowMs);
        maxTimestampMs = Math.max(maxTimestampMs, timestampMs);
        if (offset != IdIndex.ABSENT) {
            live++;
            firstOffset = Math.min(firstOffset, offset);
            offsetEnd = Math.max(offsetEnd, offset + 1);
        }
    }

    void free(int slot) {
        slots[FIELDS * slot + 2] = IdIndex.ABSENT;
        live--;
    }

    /** Gives the freed slots at the end back, so that rollbacks do not use the chunk up. */
    void trim() {
        while (size > 0 && offset(size - 1) == IdIndex.ABSENT) {
            size--;
        }
    }

    boolean mayHold(long from, long to) {
        return firstOffset < to && offsetEnd > from;
    }

    long high(int slot) {
        return slots[FIELDS * slot];
    }

    long low(int slot) {
        return slots[FIELDS * slot + 1];
    }

    long offset(int slot) {
        return slots[FIELDS * slot + 2];
    }

    int size() {
        return size;
    }

    int live() {
        return live;
    }

    long writtenMs() {
        return writtenMs;
    }

    long maxTimestampMs() {
        return maxTimestampMs;
    }
}
