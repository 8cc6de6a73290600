package io.hadron.storage.rocksdb;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.rocksdb.RocksDBException;

/** The logs that a replay changes, with the offsets at which their new bounds may lie. */
final class ChangedLogs implements Changes.Visitor {
    private static final class Borders {
        long lowMark;
        long deletedBefore;
        long cutAt = Long.MAX_VALUE;

        /** The ends of all deletions. A seek that meets a deletion goes on from there. */
        final Set<Long> deletions = new TreeSet<>();
    }

    private final Map<Long, Borders> logs = new HashMap<>();

    @Override
    public void visit(byte kind, byte family, ByteBuffer key, ByteBuffer value) {
        long group = key.getLong();
        if (family == Changes.STATE || group < 0) {
            return;
        }
        Borders borders = logs.computeIfAbsent(group, _ -> new Borders());
        if (family == Changes.META) {
            borders.lowMark = kind == Changes.PUT ? value.getLong() : 0;
        } else if (kind == Changes.DELETE_RANGE && key.hasRemaining()) {
            long to = value.getLong(value.position() + Keys.GROUP_BYTES);
            borders.deletions.add(key.getLong(key.position()));
            borders.deletions.add(to);
            if (to == Long.MAX_VALUE) {
                borders.cutAt = Math.min(borders.cutAt, key.getLong());
            } else {
                borders.deletedBefore = to;
            }
        } else if (kind != Changes.PUT) {
            borders.deletions.add(key.hasRemaining() ? key.getLong() : 0);
        }
    }

    Set<Long> groups() {
        return logs.keySet();
    }

    /**
     * Reads the tables at the new bounds, so that damage there refuses the store before it changes.
     */
    void checkBorders(Engine engine) throws RocksDBException {
        for (Map.Entry<Long, Borders> log : logs.entrySet()) {
            Borders borders = log.getValue();
            checkDeletions(engine, log.getKey(), borders.deletions);
            for (long offset : new long[] {borders.lowMark, borders.deletedBefore, borders.cutAt}) {
                if (offset > 0 && offset < Long.MAX_VALUE) {
                    try (LogCursor cursor =
                            LogCursor.ofPositions(
                                    engine, log.getKey(), borders.deletedBefore, Long.MAX_VALUE)) {
                        cursor.seekBefore(offset);
                        cursor.seek(offset);
                    }
                }
            }
        }
    }

    private static void checkDeletions(Engine engine, long group, Set<Long> offsets)
            throws RocksDBException {
        if (offsets.isEmpty()) {
            return;
        }
        try (LogCursor keys = LogCursor.ofKeys(engine, group, 0, Long.MAX_VALUE)) {
            for (long offset : offsets) {
                keys.seekBefore(offset);
                if (keys.seek(offset)) {
                    keys.next();
                }
            }
        }
    }
}
