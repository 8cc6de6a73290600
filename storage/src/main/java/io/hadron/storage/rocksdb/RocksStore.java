package io.hadron.storage.rocksdb;

import io.hadron.storage.FatalStorageHandler;
import io.hadron.storage.LogBounds;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.RetentionPolicy;
import io.hadron.storage.StateVisitor;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import io.hadron.storage.StoreHealth;
import io.hadron.storage.StoreIdentity;
import io.hadron.storage.StoreMetrics;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.SyncMode;
import io.hadron.storage.UserData;
import io.hadron.storage.files.BootId;
import io.hadron.storage.files.CommitWitnessFile;
import io.hadron.storage.files.DiskSpaceMonitor;
import io.hadron.storage.files.StoreIdentityFile;
import io.hadron.storage.files.StoreLock;
import io.hadron.storage.files.StorePaths;
import io.hadron.storage.journal.JournalPosition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** The logs and states of a node in one RocksDB database. */
public final class RocksStore implements Store {
    /** System property: the directory for unpacking native libraries, if not java.io.tmpdir. */
    public static final String LIBRARY_FOLDER = "hadron.storage.library-folder";

    private final OpenParts parts;
    private final Engine engine;
    private final LogTable logs;
    private final Faults faults;
    private final UseCount uses = new UseCount();
    private final LogReader reader;
    private final LogReader readerOnce;
    private final LogSearch search;
    private final StateReader states;
    private final Reclaimer reclaimer;
    private final CommitWriter writer;
    private final DiskSpaceMonitor space;
    private final FileKeeper keeper;
    private final StoreTimer timer;
    private final boolean syncAlways;

    /** The objects that {@link StoreOpener} has opened, and that must be closed. */
    record OpenParts(
            StorageConfig config,
            StorePaths files,
            StoreIdentity identity,
            StoreLock lock,
            CommitWitnessFile witness,
            Engine engine,
            LogTable logs,
            @Nullable JournalPosition journal,
            int format) {}

    RocksStore(OpenParts parts, Faults faults, StoreObserver observer) {
        this.parts = parts;
        this.engine = parts.engine();
        this.logs = parts.logs();
        this.faults = faults;
        this.reader = new LogReader(engine, engine.payloads()::read);
        this.readerOnce = new LogReader(engine, engine.payloads()::readOnce);
        this.search = new LogSearch(engine);
        this.states = new StateReader(engine);
        this.reclaimer = new Reclaimer(engine, logs, faults);
        this.writer = new CommitWriter(parts, reclaimer, observer, faults);
        this.space = new DiskSpaceMonitor(parts.files(), parts.config().space(), observer);
        this.keeper = new FileKeeper(engine, logs, writer, space, faults);
        this.timer =
                new StoreTimer(
                        new StoreTimer.Watched(engine, writer, keeper, space),
                        parts.config(),
                        observer,
                        faults);
        this.syncAlways = parts.config().sync() == SyncMode.ALWAYS;
    }

    /**
     * Opens the store in the directory of {@code config}, or returns the reason for a refusal. A
     * refused store stays unchanged, except for its lock file.
     *
     * @param fatal called once after a fatal fault; the process must then halt
     */
    public static StoreOpening open(
            StorageConfig config,
            OpenRequest request,
            FatalStorageHandler fatal,
            StoreObserver observer) {
        return new StoreOpener(config, request, BootId.read()).open(fatal, observer);
    }

    /** Reads the identity of the store in a directory without opening the store. */
    public static StoreIdentity identityOf(Path directory) throws IOException {
        return StoreIdentityFile.read(new StorePaths(directory).identity()).identity();
    }

    /** The id of the process that uses the store: -1 = unknown, 0 = none. */
    public static long userOf(Path directory) throws IOException {
        Path file = new StorePaths(directory).lock();
        try (StoreLock lock = StoreLock.tryAcquire(file)) {
            return lock == null ? StoreLock.holder(file) : 0;
        }
    }

    /**
     * Starts the threads of the store. After a failure no thread uses the engine, because the
     * caller closes it next.
     */
    void start() throws IOException {
        boolean started = false;
        try {
            space.poll();
            reclaimer.start(writer, keeper);
            writer.start();
            keeper.start();
            timer.start();
            started = true;
        } finally {
            if (!started) {
                stopThreadsWhateverHappens();
            }
        }
    }

    private void stopThreadsWhateverHappens() {
        boolean interrupted = false;
        for (boolean stopped = false; !stopped; ) {
            try {
                stopThreads();
                stopped = true;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the threads. The writer is first, because others wait for it. */
    private void stopThreads() throws InterruptedException {
        writer.stop();
        timer.stop();
        engine.liftPace();
        reclaimer.cancel();
        keeper.stop();
        reclaimer.stop();
    }

    /**
     * Switches the store to the journal, in the background. Older builds cannot open it afterwards.
     * Idempotent. A failure is a fatal fault.
     */
    public CompletableFuture<Void> useJournal() {
        return keeper.useFormat(StoreIdentityFile.WITHOUT_SEALS);
    }

    /** As {@link #useJournal}, and seals each commit, so that a damaged one is noticed. */
    public CompletableFuture<Void> useSealedJournal() {
        return keeper.useFormat(StoreIdentityFile.FORMAT);
    }

    /**
     * True if the last commit before a crash may be missing, although it was acknowledged. A torn
     * write looks the same. This lasts over restarts, until {@link #doubtRecorded}.
     */
    public boolean isUnsure() {
        return Files.exists(parts.files().unsureMarker());
    }

    /** Reports that the cluster knows of the doubt, and takes care of it. */
    public void doubtRecorded() throws IOException {
        StorePaths.deleteDurably(parts.files().unsureMarker());
    }

    @Override
    public void submit(StoreWrite write) {
        uses.acquire();
        try {
            faults.requireNone();
            writer.submit(write);
        } finally {
            uses.release();
        }
    }

    @Override
    public ReadOutcome read(long group, long fromOffset, long endOffset, ByteBuffer target) {
        return read(reader, group, fromOffset, endOffset, target);
    }

    @Override
    public ReadOutcome readOnce(long group, long fromOffset, long endOffset, ByteBuffer target) {
        return read(readerOnce, group, fromOffset, endOffset, target);
    }

    private ReadOutcome read(LogReader by, long group, long from, long end, ByteBuffer target) {
        return using(() -> {
            StoredLog log = logs.get(group);
            return log == null ? new ReadOutcome.EndOfLog(0) : by.read(log, from, end, target);
        });
    }

    @Override
    public LogBounds bounds(long group) {
        StoredLog log = logs.get(group);
        return log == null ? LogBounds.EMPTY : log.bounds();
    }

    @Override
    public List<Long> groups() {
        return logs.groups();
    }

    @Override
    public byte @Nullable [] getState(long group, byte[] key) {
        return using(
                        () -> {
                            engine.backlog().catchUpState(group, key);
                            return Optional.ofNullable(states.get(group, key));
                        })
                .orElse(null);
    }

    @Override
    public void forEachState(long group, StateVisitor visitor) {
        forEachState(group, new byte[0], visitor);
    }

    @Override
    public void forEachState(long group, byte[] prefix, StateVisitor visitor) {
        boolean _ = using(() -> statesWith(group).forEach(group, prefix, visitor));
    }

    @Override
    public void forEachState(long group, byte[] from, byte[] to, StateVisitor visitor) {
        boolean _ = using(() -> statesWith(group).forEach(group, from, to, visitor));
    }

    private StateReader statesWith(long group) {
        engine.backlog().catchUpState(group);
        return states;
    }

    @Override
    public long stateBytes(long group) {
        return using(() -> states.bytes(group));
    }

    @Override
    public OptionalLong offsetForTime(long group, long timestampMs, long endOffset) {
        return using(() -> {
            StoredLog log = logs.get(group);
            return log == null
                    ? OptionalLong.empty()
                    : search.offsetForTime(log, timestampMs, endOffset);
        });
    }

    @Override
    public long retentionOffset(long group, RetentionPolicy policy, long notBeyond) {
        return using(() -> {
            StoredLog log = logs.get(group);
            return log == null ? 0 : search.retentionOffset(log, policy, notBeyond);
        });
    }

    @Override
    public long bytesFrom(long group, long offset) {
        return using(() -> {
            StoredLog log = logs.get(group);
            return log == null ? 0 : search.bytesFrom(log, offset);
        });
    }

    @Override
    public StoreIdentity identity() {
        return parts.identity();
    }

    @Override
    public StoreHealth health() {
        return new StoreHealth(!uses.isClosed(), faults.first(), space.state(), engine.isStalled());
    }

    @Override
    public long queuedWrites() {
        return writer.queued();
    }

    @Override
    public long completedWrites() {
        return writer.completed();
    }

    @Override
    public StoreMetrics metrics() {
        return using(() ->
                new StoreMetrics(
                        writer.commits(),
                        writer.completed(),
                        writer.bytesWritten(),
                        writer.queued(),
                        syncAlways ? writer.commits() : timer.syncs(),
                        syncAlways ? writer.commitNanos() : timer.syncNanos(),
                        timer.stallPolls(),
                        engine.memoryBytes(),
                        parts.files().usedBytes(),
                        space.freeBytes()));
    }

    public JournalMetrics journalMetrics() {
        return new JournalMetrics(
                writer.commitLog() instanceof Journal,
                engine.payloads().writtenBytes(),
                engine.payloads().syncs(),
                engine.payloads().afterCheckpoint(),
                engine.backlog().writes(),
                engine.backlog().earlyWrites());
    }

    @Override
    public void releaseReserve() {
        try {
            space.release();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Removes users' deleted values from the files. It may take hours, and needs a platform thread
     * that nobody interrupts. One call at a time.
     *
     * @param userData tells for a control group, also a deleted one, where it has such values
     * @throws IOException if a part is left; the store goes on
     * @throws StoreClosedException if the store closes before the end
     */
    public void eraseDeleted(LongFunction<UserData> userData)
            throws IOException, InterruptedException {
        uses.acquire();
        try {
            faults.requireNone();
            StorePaths paths = parts.files();
            ErasureNotes notes = new ErasureNotes(paths, logs, userData);
            notes.prepare();
            try {
                TableEraser tables = new TableEraser(engine, logs, writer, reclaimer, space, notes);
                tables.run();
                new BlobEraser(tables, paths.database()).run();
            } finally {
                // Payload files need less room than tables, and their copies free space.
                new PayloadEraser(engine, paths, writer, keeper, space, notes).run(uses::isClosed);
            }
        } catch (RocksDBException | IOException e) {
            if (!uses.isClosed()) {
                throw new IOException(e.getMessage(), e);
            }
        } finally {
            uses.release();
        }
        if (uses.isClosed()) {
            throw new StoreClosedException("the store is closed");
        }
    }

    /** For tests: updates the witness now. */
    void testify() throws IOException {
        writer.testify();
    }

    /** See {@link FileKeeper#reclaimNow}. */
    boolean reclaimNow() throws RocksDBException, IOException, InterruptedException {
        return keeper.reclaimNow();
    }

    /** For tests: syncs all commits. */
    void sync() throws RocksDBException, IOException {
        timer.sync();
    }

    /** For tests. */
    void checkpoint() throws RocksDBException {
        engine.checkpoint();
    }

    /** For tests. */
    void relocate(Relocation relocation) {
        writer.submit(relocation);
    }

    /** For tests. */
    Engine engine() {
        return engine;
    }

    @Override
    public void close() {
        if (!uses.close()) {
            return;
        }
        boolean interrupted = false;
        try {
            // An erasure is a use, and may wait for these two.
            reclaimer.cancel();
            keeper.cancel();
            uses.awaitIdle();
            stopThreads();
        } catch (InterruptedException e) {
            // Threads may still use native objects, so they stay open. The next start finds an
            // unclean stop.
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
            return;
        }
        StoreOpener.close(parts, faults);
    }

    private interface Call<T> {
        T run() throws RocksDBException;
    }

    private <T> T using(Call<T> call) {
        uses.acquire();
        try {
            faults.requireNone();
            return call.run();
        } catch (RocksDBException e) {
            faults.report("read", e);
            throw new StoreClosedException("the store failed to read: " + e.getMessage());
        } finally {
            uses.release();
        }
    }
}
