package io.hadron.storage.rocksdb;

import io.hadron.storage.LogBounds;
import io.hadron.storage.files.DiskSpaceMonitor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDBException;

/**
 * Removes deleted values from the tables of the database, however few they are. It compacts only
 * the keys that can have been deleted. RocksDB skips a range that has no key or deletion above the
 * lowest level, so this class needs no memory of earlier runs.
 */
record TableEraser(
        Engine engine,
        LogTable logs,
        CommitWriter writer,
        Reclaimer reclaimer,
        DiskSpaceMonitor space,
        ErasureNotes notes) {
    /** RocksDB's own steps are six times as large, and its one compaction thread waits for each. */
    private static final long STEP_BYTES = 256 << 20;

    /** A step also rewrites the tables below its own, which are about ten times as large. */
    static final long ROOM_BYTES = 1 << 30;

    /** Both ends belong to the range. */
    record KeyRange(byte[] from, byte[] to) {}

    /**
     * The ranges are chosen before the flush, and end before later batches. RocksDB flushes again
     * for each range that a memtable touches.
     */
    void run() throws RocksDBException, IOException, InterruptedException {
        List<KeyRange> ranges = new ArrayList<>();
        List<Long> trimmed = new ArrayList<>();
        long next = 0;
        for (long group : logs.groups()) {
            StoredLog log = logs.get(group);
            if (log == null) {
                continue;
            }
            if (next < group) {
                ranges.add(new KeyRange(Keys.group(next), Keys.group(group))); // deleted logs
            }
            next = group + 1;
            LogBounds bounds = log.bounds();
            long end = log.publishedThinned == null ? bounds.lowMark() : bounds.end();
            if (end > 0 && notes.isOfUsers(log)) {
                ranges.add(new KeyRange(Keys.group(group), Keys.logSeek(group, end)));
                if (hasKeysBelow(group, bounds.lowMark())) {
                    trimmed.add(group);
                }
            }
        }
        ranges.add(new KeyRange(Keys.group(next), Keys.group(Long.MAX_VALUE)));
        commit(new TrimmedKeys(trimmed));
        engine.flushMemtables();
        compact(engine.log(), ranges);
        compact(engine.state(), List.of(new KeyRange(Keys.group(0), Keys.group(Long.MAX_VALUE))));
    }

    private boolean hasKeysBelow(long group, long lowMark) throws RocksDBException {
        if (lowMark == 0) {
            return false;
        }
        try (LogCursor cursor = LogCursor.ofKeys(engine, group, 0, lowMark)) {
            return cursor.seek(0);
        }
    }

    /** Checks the free space before each step, since a compaction on a full disk ends the node. */
    void compact(ColumnFamilyHandle family, List<KeyRange> ranges)
            throws RocksDBException, IOException {
        byte[] name = family.getName();
        List<LiveFileMetaData> tables = new ArrayList<>(engine.db().getLiveFilesMetaData());
        tables.removeIf(table -> !Arrays.equals(table.columnFamilyName(), name));
        tables.sort((a, b) -> Arrays.compareUnsigned(a.smallestKey(), b.smallestKey()));
        NavigableSet<byte[]> borders = new TreeSet<>(Arrays::compareUnsigned);
        long bytes = 0;
        for (LiveFileMetaData table : tables) {
            if (bytes / STEP_BYTES > borders.size()) {
                borders.add(table.smallestKey());
            }
            bytes += table.size();
        }
        for (KeyRange range : ranges) {
            List<byte[]> ends =
                    new ArrayList<>(borders.subSet(range.from(), false, range.to(), false));
            ends.add(range.to());
            byte[] from = range.from();
            for (byte[] to : ends) {
                space.requireRoom(Math.min(bytes, ROOM_BYTES));
                reclaimer.compact(family, from, to);
                from = to;
            }
        }
    }

    void commit(InternalWrite write) throws RocksDBException, InterruptedException {
        writer.submit(write);
        if (!write.await()) {
            throw new RocksDBException("the writer has stopped");
        }
    }
}
