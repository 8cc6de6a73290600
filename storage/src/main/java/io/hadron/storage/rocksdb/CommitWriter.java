package io.hadron.storage.rocksdb;

import io.hadron.storage.StorageConfig;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.SyncMode;
import io.hadron.storage.WriteRefusal;
import io.hadron.storage.files.StoreIdentityFile;
import io.hadron.storage.journal.PayloadPolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * The only thread that writes logs and states. It combines all queued writes into one group commit
 * with at most one sync, and completes them in order. The longer a sync takes, the more writes
 * share the next one.
 */
final class CommitWriter {
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A commit with more writes does not wait for another: it already shares its sync. */
    private static final int FOLLOWED_WRITES = 4;

    private record Taken(StoreWrite write, @Nullable WriteRefusal refusal, long bytes) {}

    private final Engine engine;
    private final LogTable logs;
    private final Reclaimer reclaimer;
    private final StoreObserver observer;
    private final Faults faults;
    private final boolean sync;
    private final long commitBytes;
    private final PayloadPolicy policy;
    private final PayloadWriter payloads;
    private final BatchAssembler assembler;
    private final RocksStore.OpenParts parts;
    private volatile CommitLog commitLog;
    private volatile int format;

    private final NativeScope scope = new NativeScope();
    private final WriteQueue queue;
    private final Queue<InternalWrite> internalWrites = new ConcurrentLinkedQueue<>();
    private final List<InternalWrite> internalWritesTaken = new ArrayList<>();

    /** The payload of submitted writes that are not complete yet. */
    private final AtomicLong queuedBytes = new AtomicLong();

    private final List<Taken> taken = new ArrayList<>();
    private final Thread thread;
    private final LongAdder submitted = new LongAdder();

    private volatile boolean stopping;
    private volatile boolean ended;

    private final LongAdder commits = new LongAdder();
    private final LongAdder completed = new LongAdder();
    private final LongAdder bytesWritten = new LongAdder();
    private final LongAdder commitNanos = new LongAdder();

    CommitWriter(
            RocksStore.OpenParts parts,
            Reclaimer reclaimer,
            StoreObserver observer,
            Faults faults) {
        StorageConfig config = parts.config();
        this.parts = parts;
        this.format = parts.format();
        this.engine = parts.engine();
        this.logs = parts.logs();
        this.reclaimer = reclaimer;
        this.policy = engine.payloads().policy();
        this.observer = observer;
        this.faults = faults;
        this.sync = config.sync() == SyncMode.ALWAYS;
        this.commitBytes = config.memory().commit();
        this.payloads = scope.own(new PayloadWriter(engine.payloads(), logs));
        this.assembler = scope.own(new BatchAssembler(engine, logs, payloads, config.limits()));
        this.commitLog = new WriteAheadLog(engine, payloads, sync, scope);
        this.thread = new Thread(this::run, "hadron-storage-writer");
        this.thread.setDaemon(true);
        this.queue =
                new WriteQueue(
                        thread,
                        sync ? PATIENCE_NANOS : 0,
                        () -> stopping || !internalWrites.isEmpty());
    }

    void start() throws IOException {
        if (parts.journal() != null) {
            commitLog =
                    new Journal(
                            engine,
                            payloads,
                            sync,
                            parts.journal(),
                            format > StoreIdentityFile.WITHOUT_SEALS);
        }
        thread.start();
    }

    /** Raises the format between two commits. Returns false if the writer stops before that. */
    boolean useFormat(int wanted) throws RocksDBException, InterruptedException {
        if (format >= wanted) {
            return true;
        }
        if (commitLog instanceof WriteAheadLog) {
            engine.flushMemtables(); // leaves little for the flush that writes must wait for
        }
        InternalWrite change =
                new InternalWrite() {
                    @Override
                    void addTo(BatchAssembler unused) {}

                    @Override
                    void afterCommit() throws RocksDBException, IOException {
                        if (commitLog instanceof WriteAheadLog old) {
                            commitLog = new Journal(engine, payloads, sync, old.end(), false);
                            testify();
                        }
                        if (wanted > StoreIdentityFile.WITHOUT_SEALS) {
                            ((Journal) commitLog).beginSeals();
                        }
                        StoreIdentityFile.raiseFormat(parts.files().identity(), wanted);
                        format = wanted;
                    }
                };
        submit(change);
        return change.await();
    }

    /** In the weaker modes, files only grow: their size then tells a kill from lost pages. */
    boolean reusesFiles() {
        return sync && commitLog instanceof Journal;
    }

    /** Updates the witness. Any thread. */
    synchronized void testify() throws IOException {
        CommitLog now = commitLog;
        long synced = now.synced();
        parts.witness().write(sync ? synced : now.written(), synced);
    }

    void submit(StoreWrite write) {
        submitted.increment();
        queuedBytes.addAndGet(payloadBytes(write));
        queue.add(write);
    }

    private static long payloadBytes(StoreWrite write) {
        List<StoreOp> ops = write.ops();
        long bytes = ops.getFirst() instanceof StoreOp.Replace replace ? replace.bytes() : 0;
        for (int i = 0; i < ops.size(); i++) {
            bytes += ops.get(i) instanceof StoreOp.Append append ? append.batch().remaining() : 0;
        }
        return bytes;
    }

    /**
     * Queues internal work for one of the next commits. Its wait ends with that commit, or when the
     * writer stops.
     */
    void submit(InternalWrite write) {
        internalWrites.add(write);
        if (ended) {
            endInternalWrites();
        } else {
            queue.wake();
        }
    }

    /**
     * Completes all queued writes, then ends the thread. No write may be submitted after this call.
     */
    void stop() throws InterruptedException {
        stopping = true;
        LockSupport.unpark(thread);
        thread.join();
        ended = true; // also if the thread never began
        endInternalWrites();
        scope.close();
    }

    private void run() {
        StoreWrite carried = null;
        try {
            while (faults.first() == null) {
                StoreWrite first = carried != null ? carried : take();
                if (first == null && internalWrites.isEmpty()) {
                    // The timer cannot sync a closed file, and the last flush may take long.
                    if (commitLog.written() > commitLog.synced()) {
                        commitLog.sync();
                    }
                    return;
                }
                engine.backlog().committing(first != null);
                assembler.point(
                        commitLog.pointsWith(queuedBytes.get())
                                ? policy.batchBytes()
                                : Integer.MAX_VALUE);
                if (first == null || !BatchAssembler.startsCommit(first)) {
                    gatherInternalWrite();
                }
                carried = gather(first);
                commit();
            }
        } catch (RocksDBException | IOException | RuntimeException | Error e) {
            faults.report("write", e);
        } finally {
            ended = true;
            internalWritesTaken.forEach(write -> write.end(false));
            endInternalWrites();
        }
    }

    /**
     * Waits for the next write. Returns null if there is only internal work, or if the writer must
     * stop.
     */
    private @Nullable StoreWrite take() {
        queue.await();
        return queue.poll();
    }

    /**
     * Fills the batch from the queue.
     *
     * @return a write that must wait for the next commit, or null
     */
    private @Nullable StoreWrite gather(@Nullable StoreWrite first)
            throws RocksDBException, IOException {
        StoreWrite write = first;
        while (write != null) {
            if (!taken.isEmpty() && assembler.needsCommitBefore(write)) {
                return write;
            }
            long bytes = payloadBytes(write);
            taken.add(new Taken(write, assembler.add(write), bytes));
            write = assembler.bytes() < commitBytes ? after(write) : null;
        }
        return null;
    }

    /** Returns the next queued write, or null. It waits briefly for a write that was announced. */
    private @Nullable StoreWrite after(StoreWrite write) {
        if (sync && write.haste() == StoreWrite.Haste.FOLLOWED && taken.size() <= FOLLOWED_WRITES) {
            queue.awaitFollower();
        }
        return queue.poll();
    }

    /**
     * Starts the batch with internal work. The work comes first because it reads the database,
     * which does not show the writes of the present commit.
     */
    private void gatherInternalWrite() throws RocksDBException, IOException {
        InternalWrite next = internalWrites.poll();
        if (next != null) {
            next.addTo(assembler);
            internalWritesTaken.add(next);
        }
    }

    private void endInternalWrites() {
        for (InternalWrite left = internalWrites.poll();
                left != null;
                left = internalWrites.poll()) {
            left.end(false);
        }
    }

    private void commit() throws RocksDBException, IOException {
        long start = System.nanoTime();
        payloads.addRows(assembler.changes());
        assembler.touched().forEach(log -> log.shrinking = log.removedBytes > 0);
        try {
            commitLog.commit(assembler.changes());
            publish();
        } finally {
            assembler.touched().forEach(log -> log.shrinking = false);
        }
        engine.backlog().committing(false);
        if (!taken.isEmpty() || assembler.changes().size() > 0) {
            count(System.nanoTime() - start);
        }
        faults.requireNone();
        observer.completing(this::complete);
        completed.add(taken.size());
        engine.committed(assembler.storedBytes());
        taken.clear();
        assembler.clear();
        commitLog.completed();
        for (InternalWrite write : internalWritesTaken) {
            write.afterCommit();
            write.end(true);
        }
        internalWritesTaken.clear();
    }

    private void complete() {
        long payloadBytes = 0;
        for (Taken done : taken) {
            payloadBytes += done.bytes();
            if (done.refusal() == null) {
                done.write().completion().done();
            } else {
                done.write().completion().refused(done.refusal());
            }
        }
        queuedBytes.addAndGet(-payloadBytes);
    }

    private void count(long nanos) {
        commits.increment();
        bytesWritten.add(assembler.bytes());
        commitNanos.add(nanos);
        observer.committed(taken.size(), assembler.bytes(), nanos);
        if (sync) {
            observer.synced(nanos);
        }
    }

    private void publish() throws RocksDBException {
        for (StoredLog log : assembler.touched()) {
            if (log.lowMoved) {
                log.findLowPosition(engine);
            }
            log.publish();
            reclaimer.changed(log);
        }
        assembler.deletedStates().forEach(reclaimer::deleted);
        for (StoredLog log : assembler.dropped()) {
            if (!log.registered) {
                logs.remove(log.group);
                reclaimer.dropped(log);
            }
        }
    }

    CommitLog commitLog() {
        return commitLog;
    }

    long commits() {
        return commits.sum();
    }

    long completed() {
        return completed.sum();
    }

    long queued() {
        return submitted.sum() - completed.sum();
    }

    long bytesWritten() {
        return bytesWritten.sum();
    }

    long commitNanos() {
        return commitNanos.sum();
    }
}
