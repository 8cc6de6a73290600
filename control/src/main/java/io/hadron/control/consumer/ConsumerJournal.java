package io.hadron.control.consumer;

import io.hadron.control.log.LogReader;
import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.pipeline.PipelineLog;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.shard.HeapOverfilledException;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.batch.BatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The machines of the consumer groups and pipelines of a partition, and their log. A follower's
 * machine replays committed records, so it is ready to lead. A leader's machine runs ahead of its
 * log, so it is rebuilt from disk when the term ends.
 *
 * <p>Every replica takes its own snapshots, and drops its own log before them.
 *
 * <p>Shard thread only.
 */
final class ConsumerJournal implements PipelineLog {
    /**
     * Delay after a term. No client needs the machine then, so many groups can take turns with the
     * disk.
     */
    private static final long REBUILD_MS = 1_000;

    private static final long REBUILD_SPREAD_MS = 50;
    private static final long REBUILD_SLOTS = 64;
    private static final long STORE_RETRY_MS = 50;

    private final ReplicaLog log;
    private final Shard shard;
    private final LogReader reader;
    private final ConsumerSnapshots snapshots;
    private final MachineHeap heap;
    private final OnLost onLost;
    private final FreshRecords fresh = new FreshRecords();
    private ConsumerSnapshots.Machines machines;
    private Runnable beforeSnapshot = () -> {};

    /** The machine has replayed all records below this offset. Not maintained while it leads. */
    private long applied;

    private boolean leading;
    private boolean stale;
    private boolean followQueued;
    private boolean closed;

    /** The last read of the log met damage. */
    private boolean damaged;

    /** The machine cannot follow its log until the process restarts. */
    private boolean lost;

    /** Hears, once, that the machine cannot follow its log. */
    @FunctionalInterface
    interface OnLost {
        void lost(StopReason reason, @Nullable RuntimeException why);
    }

    /** Loads snapshot and log from disk. Blocks: only while the group is being opened. */
    ConsumerJournal(ReplicaLog log, Shard shard, LogReader reader, OnLost onLost) {
        this.log = log;
        this.shard = shard;
        this.reader = reader;
        this.onLost = onLost;
        this.snapshots = new ConsumerSnapshots(log, shard);
        this.heap = new MachineHeap(log, snapshots, reader.heap());
        this.machines = ConsumerSnapshots.Machines.create();
        try {
            rebuild(StoredState.onDisk(shard.store(), log.group()));
        } catch (MalformedConsumerDataException e) {
            log.unreadable(e);
        }
    }

    @Override
    public ReplicaLog log() {
        return log;
    }

    ConsumerMachine machine() {
        return machines.groups();
    }

    @Override
    public PipelineMachine pipelines() {
        return machines.pipelines();
    }

    /**
     * Sets the action that appends the unwritten entries of both machines, which a leader's
     * snapshot would otherwise be ahead of.
     */
    void beforeSnapshot(Runnable writeAll) {
        beforeSnapshot = writeAll;
    }

    // ------------------------------------------------------------------ following

    /** The log has grown by a batch from the leader. */
    void replicated(StoredBatch batch) {
        if (!lost) {
            fresh.add(batch);
        }
    }

    void cut(long newEnd) {
        fresh.cut(newEnd);
    }

    /** Another replica's log and state have replaced those of this one. */
    void replaced(StoredState state) {
        fresh.clear();
        if (!lost) {
            tryRebuild(state);
        }
    }

    /**
     * Rebuilds the machine from disk. False if the newest snapshot is not written yet: with an
     * older one, or none, the machine would lack records that the log has dropped.
     */
    private boolean tryRebuild() {
        boolean written = snapshots.isWritten() && log.unsureFrom() == Long.MAX_VALUE;
        if (written) {
            tryRebuild(StoredState.onDisk(shard.store(), log.group()));
        }
        return written;
    }

    private void tryRebuild(StoredState state) {
        try {
            rebuild(state);
        } catch (MalformedConsumerDataException e) {
            lose(StopReason.DAMAGED, e);
        }
    }

    private void rebuild(StoredState state) {
        stale = false;
        machines = ConsumerSnapshots.Machines.create(); // the heap may not hold the state twice
        heap.count(machines);
        try {
            machines = snapshots.load(state, heap::loading);
            applied = snapshots.end();
            heap.loaded(machines);
        } catch (HeapOverfilledException _) {
            unload();
        }
    }

    /** Frees the heap, so that the rest of the node goes on. The stored state stays as it is. */
    private void unload() {
        machines = ConsumerSnapshots.Machines.create();
        lose(StopReason.TOO_LARGE, null);
    }

    /** Gives the machine up. The log goes on, since the leader counts this replica for commits. */
    private void lose(StopReason reason, @Nullable RuntimeException why) {
        if (!lost) {
            lost = true;
            fresh.clear();
            onLost.lost(reason, why);
        }
    }

    /** All records below the end are committed. */
    void committed(long end) {
        if (leading) {
            snapshots.committed(end);
        } else if (applied >= end || fresh.from(applied) != null) {
            follow(end);
        } else if (!followQueued) { // only the shard's own thread reads from disk
            followQueued = true;
            shard.execute(() -> {
                followQueued = false;
                follow(log.committedEnd());
            });
        }
    }

    private void follow(long end) {
        if (!leading && !closed && !stale && !damaged && !lost) {
            boolean _ = catchUp(end);
            if (!lost && snapshots.isDue(machines)) {
                snapshots.take(machines, applied);
                snapshots.committed(applied);
            }
        }
    }

    /**
     * Replays records up to the end. False if some of them are not on disk yet or cannot be read.
     */
    private boolean catchUp(long end) {
        while (applied < end) {
            StoredBatch known = fresh.from(applied);
            if (known == null) {
                if (!replay(Math.min(end, fresh.firstOffset())) || !fits()) {
                    return false;
                }
            } else if (known.lastOffset() >= end) {
                break; // half a batch is never committed
            } else if (!replay(known)) {
                return false;
            }
        }
        return fits();
    }

    private boolean fits() {
        try {
            heap.replayed(machines, applied);
            return true;
        } catch (HeapOverfilledException _) {
            unload();
            return false;
        }
    }

    /** False if the batch contradicts the machine's state. */
    private boolean replay(StoredBatch batch) {
        try {
            RecordReader.replay(batch, machines);
        } catch (RuntimeException e) { // bad records must stop this machine only, not the shard
            lose(StopReason.CONTRADICTED, e);
            return false;
        }
        applied = batch.lastOffset() + 1;
        return true;
    }

    /**
     * Replays some records from disk: those appended before the group was opened, or by this
     * process as leader.
     */
    private boolean replay(long end) {
        return switch (reader.readNow(log, applied, end, log.sizes().messageBytes())) {
            case ReadResult.Batches(List<StoredBatch> found) -> replay(found);
            case ReadResult.Damaged _ -> {
                damaged = true;
                if (!log.isRepairing()) {
                    lose(StopReason.DAMAGED, null);
                }
                yield false; // otherwise the log is read again after its repair
            }
            case ReadResult.BelowLowMark below -> {
                // Snapshot and low mark change in one write, so one of them is damaged.
                lose(
                        StopReason.DAMAGED,
                        new MalformedConsumerDataException(
                                "the snapshot ends at "
                                        + applied
                                        + ", the log begins at "
                                        + below.lowMark()));
                yield false;
            }
            case ReadResult.Overloaded _ -> false;
        };
    }

    private boolean replay(List<StoredBatch> batches) {
        boolean all = !batches.isEmpty();
        for (StoredBatch batch : batches) {
            all = all && replay(batch);
            batch.payload().release();
        }
        return all;
    }

    // ------------------------------------------------------------------ leading

    /**
     * Brings the machine up to the end of the log, which the new leader commits as a whole. False
     * if the log cannot be read yet: retry a little later.
     */
    boolean lead() {
        Invariant.check(!leading, "a consumer controller leads once per term");
        if (stale && !tryRebuild()) {
            return false;
        }
        damaged = false;
        if (lost || !catchUp(log.endOffset())) {
            return false;
        }
        if (applied > log.endOffset()) {
            // A forced recovery has chosen a copy that got the snapshot, but not all records before
            // it.
            lose(
                    StopReason.LOG_LOST,
                    new InvariantViolation(
                            "the snapshot ends at " + applied + ", the log at " + log.endOffset()));
            return false;
        }
        fresh.clear();
        leading = true;
        return true;
    }

    /** Whether the log is damaged and awaits its repair. */
    boolean isDamaged() {
        return damaged;
    }

    /**
     * Ends the term. The machine may hold entries that the log will never contain, so it is
     * rebuilt.
     */
    void deposed() {
        if (!leading) {
            return;
        }
        leading = false;
        stale = true;
        snapshots.forget();
        long slot = Math.floorMod(log.group(), REBUILD_SLOTS);
        rebuildAfter(REBUILD_MS + slot * REBUILD_SPREAD_MS);
    }

    private void rebuildAfter(long delayMs) {
        shard.schedule(
                delayMs,
                () -> {
                    if (!stale || closed || lost) {
                        return;
                    }
                    if (tryRebuild()) {
                        committed(log.committedEnd());
                    } else {
                        rebuildAfter(STORE_RETRY_MS);
                    }
                });
    }

    /** Appends a record of consumer groups. */
    void append(byte[] record, long timestampMs) {
        machines.pipelines().passed(record.length);
        heap.count(machines);
        appendRecord(record, timestampMs);
    }

    @Override
    public void appendRecord(byte[] record, long timestampMs) {
        ByteBuffer batch = BatchBuilder.single(timestampMs, null, record, List.of());
        log.append(new HeapPayload(batch), 1, () -> {});
    }

    /** Takes a leader's snapshot. It is stored once all records appended so far are committed. */
    @Override
    public void takeSnapshotIfDue() {
        heap.count(machines);
        if (snapshots.isDue(machines)) {
            beforeSnapshot.run();
            snapshots.take(machines, log.endOffset());
        }
    }

    void close() {
        closed = true;
        heap.close();
        fresh.clear();
    }
}
