package io.hadron.control.consumer;

import io.hadron.control.shard.ReadMemory;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.core.consumer.model.OffsetRanges;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/**
 * The batches that a group read last. Without them, a consumer with little credit would cause a
 * read of the same batch for every few records. Owns a reference of each batch; holds none without
 * free {@link ReadMemory}. Shard thread only.
 */
final class HeldBatches {
    private final ReadMemory memory;
    private final Deque<StoredBatch> batches = new ArrayDeque<>();
    private final KeptOffsets kept = new KeptOffsets();

    /** The last screening of new records has found these to be for the group. */
    OffsetRanges screened = OffsetRanges.empty();

    HeldBatches(ReadMemory memory) {
        this.memory = memory;
    }

    /**
     * Replaces the held batches, and returns the result of {@link #from}. Takes over the
     * references.
     */
    List<StoredBatch> take(List<StoredBatch> read, OffsetRanges plan, boolean widens) {
        clear();
        List<StoredBatch> wanted = select(read, plan, widens);
        boolean room = true;
        for (StoredBatch batch : read) {
            room = room && memory.tryTake(batch.payload().size());
            if (room) {
                batches.add(batch);
            } else {
                batch.payload().release();
            }
        }
        return wanted;
    }

    /**
     * The batches of a plan, with a reference each; empty if its first offset is not held.
     *
     * @param widens see {@link DeliverySelection#of}
     */
    List<StoredBatch> from(OffsetRanges plan, boolean widens) {
        return select(batches, plan, widens);
    }

    KeptOffsets kept() {
        return kept;
    }

    /** Whether batches are held, and all of them lie above this offset. */
    boolean isAbove(long offset) {
        StoredBatch first = batches.peek();
        return first != null && first.baseOffset() > offset;
    }

    private static List<StoredBatch> select(
            Collection<StoredBatch> batches, OffsetRanges plan, boolean widens) {
        List<StoredBatch> found = new ArrayList<>();
        long offset = plan.first();
        long missing = widens ? plan.count() : 0;
        for (StoredBatch batch : batches) {
            boolean wanted =
                    found.isEmpty()
                            ? batch.baseOffset() <= offset && batch.lastOffset() >= offset
                            : batch.baseOffset() < plan.end() || missing > 0;
            if (wanted) {
                batch.payload().retain();
                found.add(batch);
                // Only decoding would tell how many records of the first batch are left.
                missing -=
                        missing > 0 && batch.baseOffset() >= offset ? BatchRecords.count(batch) : 0;
            } else if (!found.isEmpty()) {
                break;
            }
        }
        return found;
    }

    /** Releases batches whose records have all been handed out. */
    void releaseBelow(long offset) {
        StoredBatch first;
        while ((first = batches.peek()) != null && first.lastOffset() < offset) {
            release(batches.remove());
        }
    }

    void clear() {
        batches.forEach(this::release);
        screened = OffsetRanges.empty();
        batches.clear();
    }

    private void release(StoredBatch batch) {
        memory.giveBack(batch.payload().size());
        batch.payload().release();
    }
}
