package io.hadron.storage.rocksdb;

import io.hadron.storage.LogBounds;
import org.rocksdb.RocksDBException;

/**
 * Applies a limit of size to a log with replaced batches. Positions overstate such batches, and the
 * log's size is an estimate that would delete too much. So the batches are measured.
 */
final class ThinnedSearch {
    /**
     * The true size of a thinned part from a batch on. It spares the next search the whole walk.
     */
    record Measured(ThinnedPart part, long replacements, long offset, long bytes) {}

    private ThinnedSearch() {}

    /** Returns the offset from which the batches fit into the limit. */
    static long keptFrom(
            StoredLog log,
            ThinnedPart part,
            long replacements,
            LogBounds bounds,
            LogCursor cursor,
            long maxBytes)
            throws RocksDBException {
        long keep = bounds.lowMark();
        Measured known = log.measured;
        long thinned =
                known != null
                                && known.part.equals(part)
                                && known.replacements == replacements
                                && known.offset == keep
                        ? known.bytes
                        : measure(cursor, keep, part);
        long total =
                thinned + (cursor.seekToLast() ? Math.max(0, cursor.position() - part.to()) : 0);
        for (boolean found = cursor.seek(keep); found && total > maxBytes; found = cursor.next()) {
            int bytes = cursor.readHead();
            total -= bytes;
            thinned -= cursor.position() <= part.to() ? bytes : 0;
            keep = cursor.lastOffset() + 1;
        }
        log.measured = new Measured(part, replacements, keep, thinned);
        return keep;
    }

    private static long measure(LogCursor cursor, long from, ThinnedPart part)
            throws RocksDBException {
        long bytes = 0;
        for (boolean found = cursor.seek(from);
                found && cursor.position() <= part.to();
                found = cursor.next()) {
            bytes += cursor.readHead();
        }
        return bytes;
    }
}
