package io.hadron.storage.rocksdb;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Range;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/**
 * Frees the disk space of deleted batches, on its own thread and in large steps. The low mark alone
 * decides which batches a log contains. This class only frees space, so it may run late, and a
 * crash in the middle does no harm.
 *
 * <p>It works in three steps:
 *
 * <ol>
 *   <li>It deletes ranges of keys.
 *   <li>After enough deletions, it compacts the keys, which are small. The engine then deletes the
 *       blob files that are older than all remaining batches.
 *   <li>If a few batches of slow logs keep old blob files alive, it copies these batches.
 * </ol>
 *
 * <p>For payload files, the first step is enough: see {@link PayloadReclaimer}.
 *
 * <p>It does not use {@code deleteFilesInRanges}. Tables mix all logs, so that call rarely applies,
 * and it bypasses the count of dead bytes.
 */
final class Reclaimer {
    private static final long MIB = 1L << 20;

    /**
     * The deleted batches of a log are removed from the database when they reach 1/16 of its size,
     * but at 1 MiB at the earliest and at 32 MiB at the latest.
     */
    private static final int DEAD_PART = 16;

    /** The keys are compacted when the deleted bytes exceed this share of all live bytes. */
    private static final double SWEEP_SHARE = 0.08;

    /** Fewer deleted bytes are not worth a compaction. The soak reduces this value. */
    private static final long SWEEP_BYTES = Long.getLong("hadron.dev.sweep-bytes", 32 * MIB);

    /**
     * Live batches are copied out of blob files when the dead share of all blob files exceeds this.
     */
    private static final double REWRITE_SHARE = 0.2;

    /** The share of the blob files, oldest first, that one step rewrites. */
    private static final double REWRITE_PART = 0.25;

    /** Rewriting ends when a step leaves more than this share of the dead bytes. */
    private static final double LEAST_PROGRESS = 0.9;

    private static final String TABLES = "rocksdb.total-sst-files-size";
    private static final String BLOBS = "rocksdb.total-blob-file-size";
    private static final String LIVE_BLOBS = "rocksdb.live-blob-file-size";
    private static final String DEAD_IN_BLOBS = "rocksdb.live-blob-file-garbage-size";

    private final Engine engine;
    private final LogTable logs;
    private final Faults faults;
    private final Thread thread;

    /** Batches of a control group that its log no longer contains. */
    private record Deletion(long group, long bytes) {}

    /** Deleted keys of a state. */
    record StateRange(byte[] from, byte[] to) {}

    private final Queue<StateRange> deletedStates = new ConcurrentLinkedQueue<>();

    /** The size of the deleted ranges in the tables, since the last compaction of the states. */
    private long deletedStateBytes;

    private final BlockingQueue<Deletion> scheduled = new LinkedBlockingQueue<>();

    /**
     * Total size of the batches below the low marks that are still in the database. Writer thread.
     */
    private long waiting;

    /**
     * Bytes deleted since the last compaction. They count only once their keys are deleted: an
     * earlier compaction would reset the count and free nothing. Reclaimer thread.
     */
    private long deletedBytes;

    private final NativeScope scope = new NativeScope();

    /** A compaction that applies deletions to older data. */
    private final CompactRangeOptions sinking = scope.own(new CompactRangeOptions());

    /** A compaction that also rewrites the lowest level, where most data is by then. */
    private final CompactRangeOptions rewriting =
            scope.own(
                    new CompactRangeOptions()
                            .setBottommostLevelCompaction(
                                    CompactRangeOptions.BottommostLevelCompaction.kForceOptimized));

    private @Nullable CommitWriter writer;
    private @Nullable FileKeeper keeper;
    private volatile boolean stopping;

    Reclaimer(Engine engine, LogTable logs, Faults faults) {
        this.engine = engine;
        this.logs = logs;
        this.faults = faults;
        this.thread = new Thread(this::run, "hadron-storage-reclaim");
        this.thread.setDaemon(true);
        // The first call creates the native flag. A compaction that began without it cannot be
        // cancelled.
        sinking.setCanceled(false);
        rewriting.setCanceled(false);
    }

    void start(CommitWriter deleter, FileKeeper files) {
        writer = deleter;
        keeper = files;
        logs.forEach(this::changed); // the writer has not started
        thread.start();
    }

    /** Ends a running compaction, and prevents further ones. */
    void cancel() {
        stopping = true;
        sinking.setCanceled(true);
        rewriting.setCanceled(true);
    }

    boolean isStopping() {
        return stopping;
    }

    void stop() throws InterruptedException {
        cancel();
        LockSupport.unpark(thread);
        thread.join();
        scope.close();
    }

    /**
     * Counts the batches that a commit has removed from a log. Schedules the deletion of the
     * batches below the low mark if they are large enough. Writer thread.
     */
    void changed(StoredLog log) {
        if (log.removedBytes > 0) {
            schedule(new Deletion(log.group, log.removedBytes));
            log.removedBytes = 0;
        }
        long dead = log.lowPosition - log.deletedPosition;
        waiting += dead - log.countedDead;
        log.countedDead = dead;
        long worth = Math.clamp((log.endPosition - log.lowPosition) / DEAD_PART, MIB, 32 * MIB);
        if (dead >= worth) {
            delete(log);
        } else if (waiting >= SWEEP_BYTES) {
            // Each log has little to delete, but all logs together have much.
            logs.forEach(this::delete);
        }
    }

    private void delete(StoredLog log) {
        long dead = log.lowPosition - log.deletedPosition;
        waiting -= log.countedDead;
        log.countedDead = 0;
        log.deletedPosition = log.lowPosition;
        if (dead > 0) {
            schedule(new Deletion(log.group, dead));
        }
    }

    /** Records that a log was deleted for good. Writer thread. */
    void dropped(StoredLog log) {
        schedule(new Deletion(log.group, 0));
    }

    /** Records that keys of a state were deleted. Writer thread. */
    void deleted(StateRange range) {
        deletedStates.add(range);
        LockSupport.unpark(thread);
    }

    private void schedule(Deletion deletion) {
        scheduled.add(deletion);
        LockSupport.unpark(thread);
    }

    private void run() {
        CommitWriter deleter = Objects.requireNonNull(writer);

        try {
            deletedBytes = deadInDatabase(); // earlier processes may have left some
            boolean worked = true;
            while (!stopping && faults.first() == null) {
                if (worked) {
                    sweep();
                    sweepStates();
                } else {
                    LockSupport.park(this);
                }
                worked = deleteTrimmed(deleter) || !deletedStates.isEmpty();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // no caller interrupts this thread; end it anyway
        } catch (RocksDBException | RuntimeException | Error e) {
            // A cancelled compaction ends with an exception.
            if (!stopping) {
                faults.report("reclaiming space", e);
            }
        }
    }

    /** Estimates the space that a compaction can free. Batches in payload files do not count. */
    private long deadInDatabase() throws RocksDBException {
        engine.backlog().apply();
        long live = liveBytes();
        LongAdder outside = new LongAdder();
        engine.payloads().table().forEachFrom(0, row -> outside.add(row.wantedBytes(logs)));
        return Math.max(0, storedBytes() - Math.max(0, live - outside.sum()));
    }

    private long storedBytes() throws RocksDBException {
        return property(BLOBS) + property(TABLES) + property("rocksdb.cur-size-all-mem-tables");
    }

    private boolean deleteTrimmed(CommitWriter deleter) throws InterruptedException {
        List<Deletion> deletions = new ArrayList<>();
        if (scheduled.drainTo(deletions) == 0) {
            return false;
        }
        var keys = new TrimmedKeys(deletions.stream().map(Deletion::group).distinct().toList());
        deleter.submit(keys);
        keys.await();
        long bytes = deletions.stream().mapToLong(Deletion::bytes).sum();
        deletedBytes += bytes;
        Objects.requireNonNull(keeper).deleted(bytes);
        return true;
    }

    /** The estimated size of a range in the tables, including deleted entries. */
    private long stateBytes(StateRange range) {
        try (Slice from = new Slice(range.from());
                Slice to = new Slice(range.to())) {
            return engine.db()
                    .getApproximateSizes(
                            engine.state(),
                            List.of(new Range(from, to)),
                            SizeApproximationFlag.INCLUDE_FILES)[0];
        }
    }

    private void sweep() throws RocksDBException {
        if (stopping || deletedBytes < SWEEP_BYTES || deletedBytes < worthSweeping(liveBytes())) {
            return;
        }
        deletedBytes = 0;
        // Half, because this is an estimate.
        if (deadInDatabase() >= worthSweeping(storedBytes()) / 2) {
            engine.flushMemtables();
            compactLog();
            rewrite();
        }
    }

    private void sweepStates() throws RocksDBException {
        long bytes = 0;
        for (StateRange range = deletedStates.poll(); range != null; range = deletedStates.poll()) {
            bytes += stateBytes(range);
        }
        if (bytes == 0) {
            return;
        }
        deletedStateBytes += bytes;
        if (!stopping
                && deletedStateBytes
                        >= worthSweeping(engine.db().getLongProperty(engine.state(), TABLES))) {
            Objects.requireNonNull(keeper).deleted(0); // the journal may still hold these states
            deletedStateBytes = 0;
            engine.flushMemtables();
            compact(engine.state(), sinking);
        }
    }

    private static long worthSweeping(long bytes) {
        return Math.max(SWEEP_BYTES, (long) (bytes * SWEEP_SHARE));
    }

    private long liveBytes() {
        long live = 0;
        for (Long group : logs.groups()) {
            StoredLog log = logs.get(group);
            live += log == null ? 0 : log.bounds().sizeBytes();
        }
        return live;
    }

    private long property(String name) throws RocksDBException {
        return engine.db().getLongProperty(engine.log(), name);
    }

    /**
     * Copies live batches out of blob files as long as that frees much space. Rewrites all files if
     * more than half of their data is dead. Otherwise, it starts with the oldest files, which
     * usually have the fewest live batches.
     */
    private void rewrite() throws RocksDBException {
        long before = Long.MAX_VALUE;
        while (!stopping) {
            long dead = property(DEAD_IN_BLOBS);
            long all = property(LIVE_BLOBS) + property(TABLES);
            if (dead <= Math.max(SWEEP_BYTES, (long) (all * REWRITE_SHARE))
                    || dead > before * LEAST_PROGRESS) {
                return;
            }
            before = dead;
            rewrite(dead > all / 2 ? 1 : REWRITE_PART);
        }
    }

    private void rewrite(double part) throws RocksDBException {
        engine.db()
                .setOptions(
                        engine.log(),
                        MutableColumnFamilyOptions.builder()
                                .setEnableBlobGarbageCollection(true)
                                .setBlobGarbageCollectionAgeCutoff(part)
                                .build());
        try {
            compact(engine.log(), rewriting);
        } finally {
            engine.db()
                    .setOptions(
                            engine.log(),
                            MutableColumnFamilyOptions.builder()
                                    .setEnableBlobGarbageCollection(false)
                                    .build());
        }
    }

    void compactLog() throws RocksDBException {
        compact(engine.log(), sinking);
    }

    /** Applies the deletions in a range of keys to the older data. Any thread. */
    void compact(ColumnFamilyHandle family, byte[] from, byte[] to) throws RocksDBException {
        engine.db().compactRange(family, from, to, sinking);
    }

    private void compact(ColumnFamilyHandle family, CompactRangeOptions how)
            throws RocksDBException {
        engine.db().compactRange(family, Keys.group(0), Keys.group(Long.MAX_VALUE), how);
    }
}
