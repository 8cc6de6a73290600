package io.hadron.storage.rocksdb;

import io.hadron.storage.BatchFrame;
import io.hadron.storage.StoreOp;
import io.hadron.storage.WriteRefusal;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** Carries out a {@link StoreOp.TruncateSuffix}. Reads the database. Writer thread only. */
final class Truncation {
    private Truncation() {}

    /** Adds the truncation to a commit. Returns the broken rule, or null. */
    static @Nullable WriteRefusal add(
            Engine engine, StoredLog log, StoreOp.TruncateSuffix op, Changes changes)
            throws RocksDBException {
        if (op.newEnd() >= log.end) {
            return null;
        }
        if (op.newEnd() < log.lowMark) {
            return new WriteRefusal(
                    WriteRefusal.Reason.BAD_CUT,
                    op.group(),
                    "cut at " + op.newEnd() + ", low mark " + log.lowMark);
        }
        long formerEnd = log.endPosition;
        try (LogCursor cursor = LogCursor.ofPositions(engine, op.group(), log.lowMark, log.end)) {
            if (cursor.seekBefore(op.newEnd())) {
                log.end = cursor.lastOffset() + 1;
                log.endPosition = cursor.position();
                log.maxTimestampMs = cursor.maxTimestampSoFarMs();
            } else if (reachesBelow(log, cursor)) {
                return new WriteRefusal(
                        WriteRefusal.Reason.BAD_CUT,
                        op.group(),
                        "the batch at " + op.newEnd() + " reaches below the low mark");
            } else {
                log.endPosition = cursor.position() - cursor.readHead();
                log.end = log.lowMark;
                log.maxTimestampMs = Long.MIN_VALUE;
            }
        }
        log.removedBytes += formerEnd - log.endPosition;
        if (log.thinned != null && (log.endPosition < log.thinned.to() || log.end == log.lowMark)) {
            log.thinned = null; // its positions will be used again
            changes.put(Changes.META, Keys.group(log.group), log.row());
        }
        changes.deleteRange(
                Changes.LOG,
                Keys.logSeek(op.group(), op.newEnd()),
                Keys.logSeek(op.group(), Long.MAX_VALUE));
        return null;
    }

    /**
     * Moves the cursor to the first batch of the log.
     *
     * @return whether the batch begins below the low mark
     */
    private static boolean reachesBelow(StoredLog log, LogCursor cursor) throws RocksDBException {
        if (!cursor.seek(log.lowMark)) {
            throw new RocksDBException(
                    "the batch at offset "
                            + log.lowMark
                            + " of control group "
                            + log.group
                            + " is missing");
        }
        cursor.readHead();
        return !cursor.isDamaged() && BatchFrame.baseOffset(cursor.head(), 0) < log.lowMark;
    }
}
