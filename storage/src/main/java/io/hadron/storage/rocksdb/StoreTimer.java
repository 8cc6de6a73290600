package io.hadron.storage.rocksdb;

import io.hadron.storage.StorageConfig;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.SyncMode;
import io.hadron.storage.files.DiskSpaceMonitor;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.rocksdb.RocksDBException;

/**
 * Runs periodic work outside the commits: the syncs of the weaker sync modes, the witness, and
 * checks of the disk space and the engine. The engine is polled, because callbacks from RocksDB
 * break its own recovery.
 */
final class StoreTimer {
    private static final Duration WITNESS = Duration.ofSeconds(1);

    /**
     * Interval for syncs in mode {@link SyncMode#OS}. The operating system has written most data by
     * then. After each sync, the witness knows that a tear in the earlier part of the log is
     * damage.
     */
    private static final Duration SYNC_OF_OS = Duration.ofSeconds(30);

    private static final long SYNC_BYTES = 8 << 20;

    private final Engine engine;
    private final CommitWriter writer;
    private final FileKeeper keeper;
    private final DiskSpaceMonitor space;
    private final StorageConfig config;
    private final StoreObserver observer;
    private final Faults faults;

    /** Two threads in the modes with periodic syncs, so that a slow check does not delay a sync. */
    private final ScheduledThreadPoolExecutor threads;

    private volatile long syncedBytes;
    private volatile boolean stalled;
    private final LongAdder stallPolls = new LongAdder();
    private final LongAdder syncs = new LongAdder();
    private final LongAdder syncNanos = new LongAdder();

    /** The objects that the timer uses. */
    record Watched(Engine engine, CommitWriter writer, FileKeeper keeper, DiskSpaceMonitor space) {}

    StoreTimer(Watched watched, StorageConfig config, StoreObserver observer, Faults faults) {
        this.engine = watched.engine();
        this.writer = watched.writer();
        this.keeper = watched.keeper();
        this.space = watched.space();
        this.config = config;
        this.observer = observer;
        this.faults = faults;
        this.threads =
                new ScheduledThreadPoolExecutor(
                        config.sync() == SyncMode.ALWAYS ? 1 : 2,
                        task -> {
                            Thread thread = new Thread(task, "hadron-storage-timer");
                            thread.setDaemon(true);
                            return thread;
                        });
    }

    private interface Step {
        void run() throws RocksDBException, IOException;
    }

    void start() {
        every(config.space().poll(), "watching disk space", this::pollSpace);
        every(config.space().poll(), "background work", this::pollEngine);
        every(WITNESS, "the witness", writer::testify);
        if (config.sync() != SyncMode.ALWAYS) {
            every(config.space().poll(), "sync", this::syncIfMuchWaits);
        }
        if (config.sync() == SyncMode.INTERVAL) {
            every(config.syncInterval(), "sync", this::sync);
        } else if (config.sync() == SyncMode.OS) {
            every(SYNC_OF_OS, "sync", this::sync);
        }
    }

    void stop() throws InterruptedException {
        // Without an interrupt, which would close the files that running work uses.
        threads.shutdown();
        while (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
            // The disk may stall a sync. Closing the engine during a sync would crash the process.
        }
    }

    private void every(Duration delay, String what, Step step) {
        var _ =
                threads.scheduleWithFixedDelay(
                        () -> {
                            if (faults.first() != null) {
                                return;
                            }
                            try {
                                step.run();
                            } catch (RocksDBException | IOException | RuntimeException | Error e) {
                                faults.report(what, e);
                            }
                        },
                        delay.toMillis(),
                        delay.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    private void pollSpace() throws IOException {
        space.poll();
        keeper.spaceChecked();
    }

    /** The writer syncs each file at its end. That sync should find little left to do. */
    private void syncIfMuchWaits() throws RocksDBException, IOException {
        if (writer.commitLog() instanceof Journal
                && engine.payloads().writtenBytes() - syncedBytes >= SYNC_BYTES) {
            sync();
        }
    }

    void sync() throws RocksDBException, IOException {
        CommitLog commits = writer.commitLog();
        syncedBytes = engine.payloads().writtenBytes();
        if (commits.written() == commits.synced()) {
            return;
        }
        long start = System.nanoTime();
        commits.sync();
        long nanos = System.nanoTime() - start;
        syncs.increment();
        syncNanos.add(nanos);
        observer.synced(nanos);
    }

    private void pollEngine() throws RocksDBException {
        if (engine.db().getLongProperty(engine.log(), "rocksdb.background-errors") > 0) {
            throw new RocksDBException(
                    "a flush or compaction failed; see the LOG file of the database");
        }

        boolean now = engine.checkStall();
        if (now) {
            stallPolls.increment();
        }
        if (now != stalled) {
            stalled = now;
            observer.stalled(now);
        }
    }

    long stallPolls() {
        return stallPolls.sum();
    }

    long syncs() {
        return syncs.sum();
    }

    long syncNanos() {
        return syncNanos.sum();
    }
}
