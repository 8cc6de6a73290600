package io.hadron.storage.memory;

import io.hadron.storage.BatchFrame;
import io.hadron.storage.LogBounds;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A log in memory. Batches are immutable, so copies of the log share them. */
final class MemoryLog {
    /** An immutable batch. A simulated fault replaces the whole object. */
    record StoredBatch(long base, long last, ByteBuffer bytes) {
        int size() {
            return bytes.capacity();
        }

        long maxTimestampMs() {
            return BatchFrame.maxTimestampMs(bytes, 0);
        }

        StoredBatch flipped(int bit) {
            ByteBuffer copy = ByteBuffer.allocate(size()).put(bytes.duplicate().clear()).clear();
            int at = Math.floorMod(bit / 8, size());
            copy.put(at, (byte) (copy.get(at) ^ 1 << (bit & 7)));
            return new StoredBatch(base, last, copy);
        }
    }

    private final NavigableMap<Long, StoredBatch> byLastOffset;
    private long lowMark;
    private long end;
    private long sizeBytes;

    MemoryLog() {
        this(new TreeMap<>(), 0, 0, 0);
    }

    private MemoryLog(
            NavigableMap<Long, StoredBatch> byLastOffset, long lowMark, long end, long sizeBytes) {
        this.byLastOffset = byLastOffset;
        this.lowMark = lowMark;
        this.end = end;
        this.sizeBytes = sizeBytes;
    }

    /** Copies the log, but shares its batches. */
    MemoryLog copy() {
        return new MemoryLog(new TreeMap<>(byLastOffset), lowMark, end, sizeBytes);
    }

    LogBounds bounds() {
        return new LogBounds(lowMark, end, sizeBytes);
    }

    void append(StoredBatch batch) {
        byLastOffset.put(batch.last(), batch);
        end = batch.last() + 1;
        sizeBytes += batch.size();
    }

    void trim(long newLowMark) {
        if (newLowMark <= lowMark) {
            return;
        }
        lowMark = newLowMark;
        end = Math.max(end, newLowMark);
        remove(byLastOffset.headMap(newLowMark, false));
    }

    void truncate(long newEnd) {
        StoredBatch first = containing(newEnd);
        if (newEnd < end && first != null) {
            end = first.base();
            remove(byLastOffset.tailMap(newEnd, true));
        }
    }

    private void remove(NavigableMap<Long, StoredBatch> range) {
        range.values().forEach(batch -> sizeBytes -= batch.size());
        range.clear();
    }

    /** The batch that contains an offset, or the next later batch; null if there is none. */
    @Nullable StoredBatch containing(long offset) {
        Map.Entry<Long, StoredBatch> entry = byLastOffset.ceilingEntry(offset);
        return entry == null ? null : entry.getValue();
    }

    Iterable<StoredBatch> batches() {
        return byLastOffset.values();
    }

    void replace(StoredBatch batch) {
        byLastOffset.replace(batch.last(), batch);
    }

    /** Whether a batch ends before this offset, or the log begins there. */
    boolean isBorder(long offset) {
        return offset == lowMark || byLastOffset.containsKey(offset - 1);
    }

    /** Stores a batch in place of the batches with its offsets. */
    void cover(ByteBuffer bytes) {
        var batch =
                new StoredBatch(
                        BatchFrame.baseOffset(bytes, 0), BatchFrame.lastOffset(bytes, 0), bytes);
        remove(byLastOffset.subMap(batch.base(), true, batch.last(), true));
        byLastOffset.put(batch.last(), batch);
        sizeBytes += batch.size();
    }
}
