package io.hadron.storage.rocksdb;

import io.hadron.storage.LogBounds;
import io.hadron.storage.RetentionPolicy;
import java.util.OptionalLong;
import org.rocksdb.RocksDBException;

/**
 * Finds batches by size and by time. Positions and timestamps in the keys never decrease along a
 * log, so a binary search over offsets needs about thirty seeks for any log.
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
        return firstYoung(log, RetentionPolicy.byAge(timestampMs), endOffset);
    }

    private OptionalLong firstYoung(StoredLog log, RetentionPolicy policy, long endOffset)
            throws RocksDBException {
        LogBounds bounds = log.bounds();
        long limit = Math.min(endOffset, bounds.end());
        if (bounds.lowMark() >= limit) {
            return OptionalLong.empty();
        }
        try (LogCursor cursor = LogCursor.ofPositions(engine, log.group, bounds.lowMark(), limit)) {
            long base =
                    firstWhere(
                            cursor,
                            bounds.lowMark(),
                            limit,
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
        if (policy.minTimestampMs() != Long.MIN_VALUE) {
            keep = firstYoung(log, policy, bounds.end()).orElse(bounds.end());
        }
        try (LogCursor cursor =
                LogCursor.ofPositions(engine, log.group, bounds.lowMark(), bounds.end())) {
            long surplus = bounds.sizeBytes() - policy.maxBytes();
            boolean exceeds = surplus > 0 && cursor.seek(bounds.lowMark());
            long from = keep;
            if (exceeds && thinned != null && cursor.position() <= thinned.to()) {
                from =
                        ThinnedSearch.keptFrom(
                                log, thinned, replacements, bounds, cursor, policy.maxBytes());
            } else if (exceeds) {
                long mustGo = cursor.position() - cursor.readHead() + surplus;
                long base =
                        firstWhere(
                                cursor,
                                bounds.lowMark(),
                                bounds.end(),
                                (at, bytes) -> at.position() - bytes >= mustGo);
                from = base < 0 ? bounds.end() : base;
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
