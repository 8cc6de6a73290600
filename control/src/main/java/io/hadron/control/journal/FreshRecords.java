package io.hadron.control.journal;

import io.hadron.control.shard.StoredBatch;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The newest batches of a followed log, kept in memory until they are committed, so that they need
 * not be read again. Consecutive, oldest first. Above the size limit all are dropped and read from
 * disk later. Owns a reference of each batch. Shard thread only.
 */
final class FreshRecords {
    private static final long MAX_BYTES = 4L << 20;
    private static final long FEW_BYTES = 16 << 10;

    private final Deque<StoredBatch> batches = new ArrayDeque<>();
    private long bytes;

    void add(StoredBatch batch) {
        StoredBatch last = batches.peekLast();
        if (bytes > MAX_BYTES || (last != null && last.lastOffset() + 1 != batch.baseOffset())) {
            clear();
        }
        batch.payload().retain();
        batches.add(batch);
        bytes += batch.payload().size();
    }

    /** Drops batches that reach the offset: the log was cut there. */
    void cut(long newEnd) {
        StoredBatch last;
        while ((last = batches.peekLast()) != null && last.lastOffset() >= newEnd) {
            release(batches.removeLast());
        }
    }

    /** The batch that holds the offset, or null. Drops earlier batches. */
    @Nullable StoredBatch from(long offset) {
        StoredBatch first;
        while ((first = batches.peek()) != null && first.lastOffset() < offset) {
            release(batches.remove());
        }
        return first != null && first.baseOffset() <= offset ? first : null;
    }

    /** First offset held, or Long.MAX_VALUE. */
    long firstOffset() {
        StoredBatch first = batches.peek();
        return first == null ? Long.MAX_VALUE : first.baseOffset();
    }

    /** True if a replay of all batches is a short task. */
    boolean areFew() {
        return bytes <= FEW_BYTES;
    }

    void clear() {
        batches.forEach(batch -> batch.payload().release());
        batches.clear();
        bytes = 0;
    }

    private void release(StoredBatch batch) {
        bytes -= batch.payload().size();
        batch.payload().release();
    }
}
