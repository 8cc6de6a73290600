package io.hadron.storage.rocksdb;

import io.hadron.storage.SpaceState;
import io.hadron.storage.StoreClosedException;
import io.hadron.storage.files.DiskSpaceMonitor;
import io.hadron.storage.journal.PayloadFile;
import io.hadron.storage.journal.PayloadPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.RocksDBException;

/**
 * The thread that looks after the journal's and the payloads' files: it makes checkpoints, and
 * decides when files are freed, emptied, or kept for reuse (ADR 6). It is not the {@link
 * Reclaimer}'s thread, because a compaction can take minutes.
 */
final class FileKeeper {
    private static final long MIB = 1L << 20;
    private static final int CHECKPOINT_FILES = 2;
    private static final int MOST_SPARES = 8;

    /** A store rests if it writes less than this part of a file in a period. */
    private static final int RESTING_PART = 64;

    /** The search for sparse files reads all rows, so it waits until this share may have died. */
    private static final double SEARCH_SHARE = 0.08;

    private final Engine engine;
    private final PayloadFiles files;
    private final PayloadPolicy policy;
    private final CommitWriter writer;
    private final PayloadReclaimer reclaimer;
    private final DiskSpaceMonitor space;
    private final Faults faults;
    private final Thread thread;

    private final AtomicBoolean changed = new AtomicBoolean(true);
    private final AtomicBoolean deleted = new AtomicBoolean();

    /**
     * The bytes that may have died since the last search for sparse files. At first, any number.
     */
    private final AtomicLong died = new AtomicLong(Long.MAX_VALUE / 2);

    /** The formats that were asked for. Each future ends when the store has its format. */
    private final NavigableMap<Integer, CompletableFuture<Void>> formats =
            new ConcurrentSkipListMap<>();

    private volatile boolean ended;
    private volatile boolean stopping;

    private long writtenBeforePeriod;
    private long writtenInLastPeriod;

    FileKeeper(
            Engine engine,
            LogTable logs,
            CommitWriter writer,
            DiskSpaceMonitor space,
            Faults faults) {
        this.engine = engine;
        this.files = engine.payloads();
        this.policy = files.policy();
        this.writer = writer;
        this.reclaimer = new PayloadReclaimer(engine, logs, writer, this::wantedSpares);
        this.space = space;
        this.faults = faults;
        this.thread =
                Thread.ofPlatform().name("hadron-storage-files").daemon().unstarted(this::run);
    }

    void start() {
        files.onSealed(this::died);
        thread.start();
    }

    /** Ends a running relocation, and prevents further work. */
    void cancel() {
        stopping = true;
    }

    /** Call it after the writer has stopped. */
    void stop() throws InterruptedException {
        cancel();
        LockSupport.unpark(thread);
        thread.join();
    }

    /** See {@link RocksStore#useJournal}. */
    CompletableFuture<Void> useFormat(int format) {
        CompletableFuture<Void> switched =
                formats.computeIfAbsent(format, _ -> new CompletableFuture<>());
        if (ended) {
            failSwitches();
        }
        wake();
        return switched;
    }

    private void failSwitches() {
        formats.values()
                .forEach(switched ->
                        switched.completeExceptionally(
                                new StoreClosedException("the store is closed")));
    }

    /** Reports that logs have lost batches. */
    void deleted(long bytes) {
        deleted.set(true);
        died(bytes);
    }

    private void died(long bytes) {
        died.addAndGet(bytes);
        wake();
    }

    /** Reports a check of the free space. */
    void spaceChecked() {
        if (isTight() && files.spares().count() > 0) {
            wake();
        }
    }

    private void wake() {
        changed.set(true);
        LockSupport.unpark(thread);
    }

    private void run() {
        try {
            long periodEnd = System.nanoTime() + policy.period().toNanos();
            while (!stopping && faults.first() == null) {
                long left = periodEnd - System.nanoTime();
                if (left <= 0) {
                    endPeriod();
                    periodEnd = System.nanoTime() + policy.period().toNanos();
                } else if (changed.getAndSet(false)) {
                    keepUp();
                } else {
                    LockSupport.parkNanos(this, left);
                }
            }
            files.spares().limit(0, true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // no caller interrupts this thread; end it anyway
        } catch (RocksDBException | IOException | RuntimeException | Error e) {
            faults.report("reclaiming space", e);
        } finally {
            ended = true;
            failSwitches();
        }
    }

    private synchronized void keepUp() throws RocksDBException, IOException, InterruptedException {
        for (var wanted : formats.entrySet()) {
            if (!wanted.getValue().isDone() && writer.useFormat(wanted.getKey())) {
                wanted.getValue().complete(null);
            }
        }
        files.spares().limit(wantedSpares(), isTight());
        reclaimer.drop();
        if (files.afterCheckpoint() >= CHECKPOINT_FILES) {
            engine.checkpoint();
        }
    }

    private synchronized void endPeriod()
            throws RocksDBException, IOException, InterruptedException {
        boolean wasBusy = !isRest(writtenInLastPeriod);
        writtenInLastPeriod = files.writtenBytes() - writtenBeforePeriod;
        writtenBeforePeriod += writtenInLastPeriod;
        engine.backlog().apply();
        files.spares().limit(wantedSpares(), isTight());
        if (isRest(writtenInLastPeriod) || isTight()) {
            // The present file would keep its dead bytes for a long time.
            boolean frees = deleted.getAndSet(false) || isTight();
            if (frees || wasBusy) {
                EndOfFile.when(
                        writer, file -> file.hasOldData() || (frees && file.isMostlyDead(MIB)));
            }
        }
        files.cutTails();
        if (died.get()
                > Math.max(policy.deadBytes(), (long) (files.sealedBytes() * SEARCH_SHARE))) {
            died.set(0);
            reclaimer.empty(policy.deadBytes(), () -> stopping);
        }
    }

    synchronized void dropDeadFiles() throws RocksDBException, IOException, InterruptedException {
        reclaimer.drop();
    }

    List<PayloadReclaimer.Place> liveBatches(PayloadFile file) throws RocksDBException {
        return reclaimer.liveBatches(file);
    }

    /** See {@link PayloadFiles#replace}. The lock keeps the file from being freed meanwhile. */
    synchronized void replace(PayloadFile file, Path copy) throws IOException {
        files.replace(file, copy);
    }

    /** For tests: frees and empties files at once. Returns whether a file was emptied. */
    synchronized boolean reclaimNow() throws RocksDBException, IOException, InterruptedException {
        keepUp();
        files.cutTails();
        long drops = files.drops();
        reclaimer.empty(0, () -> stopping);
        return files.drops() > drops;
    }

    private boolean isRest(long writtenBytes) {
        return writtenBytes <= policy.fileBytes() / RESTING_PART;
    }

    private boolean isTight() {
        return space.state() != SpaceState.OK;
    }

    /** As many files as two periods will probably fill. */
    private int wantedSpares() {
        long written = Math.max(writtenInLastPeriod, files.writtenBytes() - writtenBeforePeriod);
        if (!writer.reusesFiles() || isTight() || isRest(written)) {
            return 0;
        }
        return (int) Math.min(MOST_SPARES, Math.ceilDiv(2 * written, policy.fileBytes()));
    }
}
