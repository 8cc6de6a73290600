package io.hadron.storage.rocksdb;

import io.hadron.storage.LogBounds;
import io.hadron.storage.SpaceState;
import io.hadron.storage.files.DiskSpaceMonitor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rocksdb.RocksDBException;

/**
 * Removes all deleted values from the tables and blob files of the database, however few they are.
 * It compacts only the keys that can have been deleted. That costs nothing where the lowest level
 * has all of them, so it needs no memory of earlier runs.
 */
record TableEraser(
        Engine engine,
        LogTable logs,
        CommitWriter writer,
        Reclaimer reclaimer,
        DiskSpaceMonitor space) {
    private static final long STEP_BYTES = 1 << 20;

    void run() throws RocksDBException, InterruptedException {
        deleteTrimmed();
        engine.flushMemtables();
        compactLogs();
        reclaimer.compact(engine.state(), Keys.group(0), Keys.group(Long.MAX_VALUE));
        if (reclaimer.deadBlobBytes() == 0) {
            return;
        }
        if (space.state() == SpaceState.OK && space.freeBytes() > 2 * reclaimer.blobBytes()) {
            emptyBlobFiles();
        } else {
            reclaimer.rewriteBlobsInSteps();
        }
    }

    private void deleteTrimmed() throws RocksDBException, InterruptedException {
        List<Long> trimmed = new ArrayList<>();
        for (long group : logs.groups()) {
            long lowMark = bounds(group).lowMark();
            if (lowMark > 0) {
                try (LogCursor cursor = LogCursor.ofKeys(engine, group, 0, lowMark)) {
                    if (cursor.seek(0)) {
                        trimmed.add(group);
                    }
                }
            }
        }
        commit(new TrimmedKeys(trimmed));
    }

    /** Deleted logs lie between the present ones, and replaced batches anywhere in their log. */
    private void compactLogs() throws RocksDBException {
        long from = 0;
        for (long group : logs.groups()) {
            StoredLog log = logs.get(group);
            if (log != null) {
                long end = log.publishedThinned == null ? log.bounds().lowMark() : Long.MAX_VALUE;
                if (from < group || end > 0) {
                    reclaimer.compact(engine.log(), Keys.group(from), Keys.logSeek(group, end));
                }
                from = group + 1;
            }
        }
        reclaimer.compact(engine.log(), Keys.group(from), Keys.group(Long.MAX_VALUE));
    }

    /**
     * RocksDB rewrites a blob file only together with all older ones, so each run would copy every
     * blob. A batch moves to a payload file only once.
     */
    private void emptyBlobFiles() throws RocksDBException, InterruptedException {
        Map<Long, Long> firstMoved = new TreeMap<>();
        for (long group : logs.groups()) {
            LogBounds bounds = bounds(group);
            for (long at = bounds.lowMark(); at < bounds.end() && !reclaimer.isStopping(); ) {
                List<Relocation.MovedBatch> blobs = new ArrayList<>();
                at = findBlobs(group, at, bounds.end(), blobs);
                if (!blobs.isEmpty()) {
                    firstMoved.putIfAbsent(group, blobs.getFirst().last());
                    commit(new Relocation(blobs));
                }
            }
        }
        engine.flushMemtables();
        for (Map.Entry<Long, Long> moved : firstMoved.entrySet()) {
            reclaimer.compact(
                    engine.log(),
                    Keys.logSeek(moved.getKey(), moved.getValue()),
                    Keys.logSeek(moved.getKey(), Long.MAX_VALUE));
        }
    }

    /** Reads one step of a log, and returns the offset after it. A damaged blob stays. */
    private long findBlobs(long group, long from, long end, List<Relocation.MovedBatch> blobs)
            throws RocksDBException {
        long bytes = 0;
        try (LogCursor cursor = LogCursor.ofPositions(engine, group, from, end)) {
            for (boolean found = cursor.seek(from); found; found = cursor.next()) {
                int size = cursor.readHead();
                boolean inline = cursor.pointer() == null;
                if (inline && size >= EngineOptions.BLOB_BYTES && !cursor.isDamaged()) {
                    ByteBuffer batch = ByteBuffer.allocate(size);
                    int _ = cursor.copyTo(batch, engine.payloads()::read);
                    blobs.add(new Relocation.MovedBatch(group, cursor.key(), null, batch));
                }
                bytes += inline ? size : EngineOptions.BLOB_BYTES;
                if (bytes >= STEP_BYTES) {
                    return cursor.lastOffset() + 1;
                }
            }
        }
        return end;
    }

    private LogBounds bounds(long group) {
        StoredLog log = logs.get(group);
        return log == null ? LogBounds.EMPTY : log.bounds();
    }

    private void commit(InternalWrite write) throws RocksDBException, InterruptedException {
        writer.submit(write);
        if (!write.await()) {
            throw new RocksDBException("the writer has stopped");
        }
    }
}
