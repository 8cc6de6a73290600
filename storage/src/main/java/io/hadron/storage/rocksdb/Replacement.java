package io.hadron.storage.rocksdb;

import io.hadron.storage.BatchFrame;
import io.hadron.storage.StorageLimits;
import io.hadron.storage.StoreOp;
import io.hadron.storage.WriteRefusal;
import io.hadron.storage.journal.PayloadPointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Carries out one {@link StoreOp.Replace}. A new batch takes the key of the last batch that it
 * replaces. Payload files stay unchanged: their rows are lowered, and the {@link Reclaimer} does
 * the rest. Reads the database, so a replacement starts its commit. Writer thread only.
 */
final class Replacement {
    /** The reclaimer hears of replaced batches in steps of this size: each step costs a commit. */
    private static final long RECLAIM_BYTES = 8 << 20;

    /** Stores a batch under a key of the log. */
    interface Batches {
        void put(byte[] key, ByteBuffer batch) throws RocksDBException, IOException;
    }

    private final Engine engine;
    private final StoredLog log;
    private final StoreOp.Replace op;
    private final List<byte[]> reusedKeys = new ArrayList<>();
    private final List<byte[]> deletedKeys = new ArrayList<>();
    private final Map<Long, Long> freedByFile = new TreeMap<>();
    private long oldBytes;
    private long lowPosition;
    private long lastPosition;

    Replacement(Engine engine, StoredLog log, StoreOp.Replace op) {
        this.engine = engine;
        this.log = log;
        this.op = op;
        this.lowPosition = log.lowPosition;
    }

    /** Finds the old batches, and changes nothing. Returns the broken rule, or null. */
    @Nullable WriteRefusal prepare(StorageLimits limits) throws RocksDBException {
        WriteRefusal refusal = op.check(log.bounds(), limits);
        if (refusal != null) {
            return refusal;
        }
        try (LogCursor cursor = LogCursor.ofPositions(engine, log.group, log.lowMark, log.end)) {
            for (ByteBuffer batch : op.batches()) {
                if (!findCovered(cursor, batch)) {
                    return op.misfit(batch);
                }
            }
        }
        return null;
    }

    private boolean findCovered(LogCursor cursor, ByteBuffer batch) throws RocksDBException {
        long base = BatchFrame.baseOffset(batch, 0);
        long last = BatchFrame.lastOffset(batch, 0);
        if (!cursor.seek(base)) {
            return false;
        }
        count(cursor);
        if (base != log.lowMark
                && !cursor.isDamaged()
                && BatchFrame.baseOffset(cursor.head(), 0) != base) {
            return false;
        }
        while (cursor.lastOffset() < last) {
            deletedKeys.add(cursor.key());
            if (!cursor.next()) {
                return false;
            }
            count(cursor);
        }
        reusedKeys.add(cursor.key());
        lastPosition = cursor.position();
        if (base == log.lowMark) {
            lowPosition = lastPosition - batch.remaining();
        }
        return cursor.lastOffset() == last;
    }

    private void count(LogCursor cursor) {
        oldBytes += cursor.readHead();
        PayloadPointer pointer = cursor.pointer();
        if (pointer != null) {
            freedByFile.merge(pointer.file(), (long) pointer.size(), Long::sum);
        }
    }

    /** Adds the prepared changes to a commit. */
    void write(Changes changes, PayloadWriter payloads, Batches batches)
            throws RocksDBException, IOException {
        log.replacements.incrementAndGet();
        // Single deletions: thousands of deleted ranges would slow down every read.
        for (byte[] key : deletedKeys) {
            changes.delete(Changes.LOG, key);
        }
        for (Map.Entry<Long, Long> freed : freedByFile.entrySet()) {
            log.rowsLowered = true;
            payloads.lower(changes, freed.getKey(), log.group, freed.getValue());
        }
        for (int i = 0; i < reusedKeys.size(); i++) {
            batches.put(reusedKeys.get(i), op.batches().get(i));
        }
        long size = log.sizeBytes() - oldBytes + op.bytes();
        long to = log.thinned == null ? lastPosition : Math.max(lastPosition, log.thinned.to());
        log.deletedPosition += lowPosition - log.lowPosition;
        log.lowPosition = lowPosition;
        log.thinned =
                new ThinnedPart(
                        lowPosition, to, Math.max(op.bytes(), size - (log.endPosition - to)));
        log.replacedBytes += oldBytes;
        if (log.replacedBytes >= RECLAIM_BYTES) {
            reclaim(log);
        }
        changes.put(Changes.META, Keys.group(log.group), log.row());
    }

    /** Carries out a {@link StoreOp.SetSize}. */
    static void setSize(Engine engine, StoredLog log, StoreOp.SetSize op, Changes changes)
            throws RocksDBException {
        reclaim(log);
        ThinnedPart known = log.thinned;
        if (op.end() <= log.lowMark) {
            return;
        }
        try (LogCursor cursor = LogCursor.ofKeys(engine, log.group, op.end() - 1, op.end())) {
            if (cursor.seek(op.end() - 1) && (known == null || cursor.position() >= known.to())) {
                log.thinned = new ThinnedPart(log.lowPosition, cursor.position(), op.bytes());
                changes.put(Changes.META, Keys.group(log.group), log.row());
            }
        }
    }

    private static void reclaim(StoredLog log) {
        log.removedBytes += log.replacedBytes;
        log.replacedBytes = 0;
    }
}
