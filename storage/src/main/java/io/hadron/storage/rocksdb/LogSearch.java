package io.hadron.storage.rocksdb;

import io.hadron.storage.LogBounds;
import io.hadron.storage.RetentionPolicy;
import java.util.OptionalLong;
import org.rocksdb.RocksDBException;

/**
 * Finds batches by size and by time. Positions and timestamps in the keys never decrease along a
 * log, so a binary search over offsets needs about thirty seeks for any log.
 *
 * <p>The writer may delete batches after a search has read the log's bounds. So retention takes
 * every size and age from one cursor, which sees one state of the database.
 */
final class LogSearch {
    private final Engine engine;

    LogSearch(Engine engine) {
        this.engine = engine;
    }

    /** A condition that stays true for all later batches. */
    private interface Threshold {
        boolean reached(LogCursor cursor, int batchBytes);
    }

    /** See {@link io.hadron.storage.Store#offsetForTime}. */
    OptionalLong offsetForTime(StoredLog log, long timestampMs, long endOffset)
            throws RocksDBException {
        LogBounds bounds = log.bounds();
        long limit = Math.min(endOffset, bounds.end());
        if (bounds.lowMark() >= limit) {
            return OptionalLong.empty();
        }
        try (LogCursor cursor = LogCursor.ofPositions(engine, log.group, bounds.lowMark(), limit)) {
            return firstYoung(cursor, RetentionPolicy.byAge(timestampMs), bounds.lowMark(), limit);
        }
    }

    private static OptionalLong firstYoung(
            LogCursor cursor, RetentionPolicy policy, long low, long end) throws RocksDBException {
        long base =
                firstWhere(
                        cursor,
                        low,
                        end,
                        (at, bytes) -> at.maxTimestampSoFarMs() >= policy.minTimestampMs());
        if (base < 0) {
            return OptionalLong.empty();
        }
        // The timestamp in the key may come from a deleted earlier batch, so check the batches
        // themselves. The header of a damaged batch cannot be trusted.
        boolean found = cursor.seek(base);
        while (found) {
            cursor.readHead();
            if (cursor.isDamaged() || policy.isYoung(cursor.head())) {
                return OptionalLong.of(base);
            }
            base = cursor.lastOffset() + 1;
            found = cursor.next();
        }
        return OptionalLong.empty();
    }

    /** See {@link io.hadron.storage.Store#bytesFrom}. */
    long bytesFrom(StoredLog log, long offset) throws RocksDBException {
        LogBounds bounds = log.bounds();
        if (offset <= bounds.lowMark()) {
            return bounds.sizeBytes();
        }
        if (offset >= bounds.end()) {
            return 0;
        }
        try (LogCursor cursor = LogCursor.ofPositions(engine, log.group, offset, bounds.end())) {
            if (!cursor.seek(offset)) {
                return 0;
            }
            long before = cursor.position() - cursor.readHead();
            return cursor.seekToLast()
                    ? Math.min(cursor.position() - before, bounds.sizeBytes())
                    : 0;
        }
    }

    /** See {@link io.hadron.storage.Store#retentionOffset}. */
    long retentionOffset(StoredLog log, RetentionPolicy policy, long notBeyond)
            throws RocksDBException {
        long replacements = log.publishedReplacements;
        LogBounds bounds = log.bounds();
        ThinnedPart thinned = log.publishedThinned;
        long keep = bounds.lowMark();
        if (bounds.isEmpty() || notBeyond <= keep) {
            return keep;
        }
        try (LogCursor cursor =
                LogCursor.ofPositions(engine, log.group, bounds.lowMark(), bounds.end())) {
            boolean byAge = policy.minTimestampMs() != Long.MIN_VALUE;
            boolean bySize = bounds.sizeBytes() > policy.maxBytes();
            if (!(byAge || bySize) || !cursor.seekToLast()) {
                return keep;
            }
            long end = cursor.lastOffset() + 1;
            long endPosition = cursor.position();
            if (byAge) {
                keep = firstYoung(cursor, policy, bounds.lowMark(), end).orElse(end);
            }
            boolean exceeds = bySize && cursor.seek(bounds.lowMark());
            long from = keep;
            if (exceeds && thinned != null && cursor.position() <= thinned.to()) {
                from =
                        ThinnedSearch.keptFrom(
                                log, thinned, replacements, bounds, cursor, policy.maxBytes());
            } else if (exceeds) {
                long mustGo = endPosition - policy.maxBytes();
                long base =
                        firstWhere(
                                cursor,
                                bounds.lowMark(),
                                end,
                                (at, bytes) -> at.position() - bytes >= mustGo);
                from = base < 0 ? end : base;
            }
            // A replacement in between has made the log smaller. The next search sees that.
            if (replacements == log.replacements.get()) {
                keep = Math.max(keep, from);
            }
            if (keep > notBeyond) {
                keep = cursor.seekBefore(notBeyond) ? cursor.lastOffset() + 1 : bounds.lowMark();
            }
        }
        return Math.max(keep, bounds.lowMark());
    }

    /**
     * The base offset, in [low, end), of the first batch that fulfils a condition, or -1. Uses only
     * keys and sizes, because a batch may be damaged.
     */
    private static long firstWhere(LogCursor cursor, long low, long end, Threshold threshold)
            throws RocksDBException {
        long from = low;
        long to = end;
        boolean found = false;
        while (from < to) {
            long middle = from + (to - from) / 2;
            if (!cursor.seek(middle)) {
                to = middle;
                continue;
            }
            int bytes = cursor.readHead();
            if (threshold.reached(cursor, bytes)) {
                found = true;
                to = cursor.seekBefore(middle) ? cursor.lastOffset() + 1 : from;
            } else {
                from = cursor.lastOffset() + 1;
            }
        }
        return found ? from : -1;
    }
}
