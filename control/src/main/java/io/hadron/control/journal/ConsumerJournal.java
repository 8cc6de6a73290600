package io.hadron.control.journal;

import io.hadron.control.log.LogRead;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.shard.HeapOverfilledException;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.replication.StopReason;
import io.hadron.core.rows.DamagedRowException;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.GapBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The log of a consumer controller, and the state of the machines that share it. A follower's
 * machine replays committed records, so it is ready to lead. A leader's machine runs ahead of its
 * log, so it is rebuilt from disk when the term ends.
 *
 * <p>Every replica takes its own snapshots, and drops its own log before them.
 *
 * <p>Shard thread only.
 */
public final class ConsumerJournal {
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
    private final ReplaySlices slices;
    private final LateReplay late;
    private final FreshRecords fresh = new FreshRecords();
    private final List<LogMachine> drivers = new ArrayList<>();
    private final List<StoredMachine> machines = new ArrayList<>();
    private final SharedRecords records = new SharedRecords(machines);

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

    /** The machine has met this, and may hold half an entry. */
    private @Nullable DamagedRowException badRow;

    /** The replay has stopped for a checkpoint. */
    private boolean crowded;

    /** Hears, once, that the machine cannot follow its log. */
    @FunctionalInterface
    public interface OnLost {
        void lost(StopReason reason, @Nullable RuntimeException why);
    }

    public ConsumerJournal(
            ReplicaLog log, Shard shard, LogReader reader, NamespaceName namespace, OnLost onLost) {
        this.log = log;
        this.shard = shard;
        this.reader = reader;
        this.onLost = onLost;
        this.late = new LateReplay(log);
        this.slices = new ReplaySlices(shard);
        this.snapshots =
                new ConsumerSnapshots(log, reader.heap(), this::snapshotWritten, this::rowDamaged);
        this.heap = new MachineHeap(log, snapshots, reader.heap(), namespace);
    }

    /** Returns the end of the stored snapshot. All records below are committed. */
    public static long snapshotEnd(StoredState state) {
        return ConsumerSnapshots.end(state);
    }

    /**
     * Loads the snapshot from disk. Blocks: only while the group is being opened.
     *
     * @param sharing the order is part of the snapshot's format, so a new machine goes to the end
     */
    public void open(List<LogMachine> sharing) {
        Invariant.check(drivers.isEmpty(), "open() called twice");
        drivers.addAll(sharing);
        sharing.forEach(machine -> machines.add(machine.stored()));
        try {
            rebuild(StoredState.onDisk(shard.store(), log.group()));
        } catch (MalformedConsumerDataException e) {
            log.unreadable(e);
        }
    }

    public ReplicaLog log() {
        return log;
    }

    // ------------------------------------------------------------------ following

    /** The log has grown by a batch from the leader. */
    public void replicated(StoredBatch batch) {
        if (!lost) {
            fresh.add(batch);
        }
    }

    public void cut(long newEnd) {
        fresh.cut(newEnd);
    }

    /** Another replica's log and state have replaced those of this one. */
    public void replaced(StoredState state) {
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
        machines.forEach(StoredMachine::clear); // the heap may not hold the state twice
        heap.count(machines);
        try {

            snapshots.load(machines, state, heap::loading);
            applied = snapshots.end();
            heap.loaded(machines);
        } catch (HeapOverfilledException _) {
            unload();
        } catch (MalformedConsumerDataException e) {
            machines.forEach(StoredMachine::clear);
            throw e;
        }
    }

    /** Frees the heap, so that the rest of the node goes on. The stored state stays as it is. */
    private void unload() {
        machines.forEach(StoredMachine::clear);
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

    private void rowDamaged(DamagedRowException damage) {

        badRow = damage;
        lose(StopReason.DAMAGED, damage);
        drivers.forEach(LogMachine::queueFlush); // a leader ends its term there
    }

    /** Returns the damage after which the machine must not decide or write, or null. */
    public @Nullable DamagedRowException badRow() {
        return badRow;
    }

    /** Goes on with the work that has waited for a checkpoint. */
    private void snapshotWritten() {
        if (crowded && !closed) {
            late.waited(applied);
        }
        if (!closed && (crowded || records.any(StoredMachine::mayReadRows))) {
            if (leading) {
                drivers.forEach(LogMachine::queueFlush);
            } else {
                onOwnThread();
            }
        }
    }

    /** All records below the end are committed. */
    public void committed(long end) {
        if (leading) {
            snapshots.committed(end);
        } else if (applied >= end
                || (fresh.from(applied) != null
                        && (!shard.isBorrowed()
                                || (fresh.areFew() && !records.any(StoredMachine::mayReadRows))))) {
            follow(end);
        } else {
            onOwnThread();
        }
    }

    /** Only the shard's own thread reads from disk, replays much, or takes a snapshot. */
    private void onOwnThread() {
        if (!followQueued) {
            followQueued = true;
            shard.execute(this::followNow);
        }
    }

    private void followNow() {
        followQueued = false;
        follow(log.committedEnd());
    }

    private void follow(long end) {
        if (!leading && !closed && !stale && !damaged && !lost) {
            boolean _ = catchUp(end);
            if (slices.wasCut() && !followQueued) {
                followQueued = true;
                slices.inNextTurn(this::followNow);
            }
            if (!slices.wasCut()) {
                storeReplayed();
            }
        }
    }

    /** Stores a snapshot if one is due. An installed state may be ahead of the committed log. */
    private void storeReplayed() {
        if (!lost && applied <= log.committedEnd() && snapshots.isDue(machines)) {
            if (shard.isBorrowed()) {
                onOwnThread();
            } else {
                snapshots.take(machines, applied);
            }
        }
    }

    private boolean awaitsCheckpoint() {
        return applied <= log.committedEnd() && records.any(StoredMachine::isCrowded);
    }

    /**
     * Replays records up to the end. False if some of them are not on disk yet, cannot be read, or
     * must wait for the next slice or a checkpoint.
     */
    private boolean catchUp(long end) {
        slices.begin();
        while (applied < end) {
            crowded = awaitsCheckpoint();
            if (crowded) {
                snapshots.demand();
                storeReplayed();
                return false;
            }
            StoredBatch known = fresh.from(applied);
            if (known == null) {
                if (!slices.allowsRead()
                        || !replay(Math.min(end, fresh.firstOffset()))
                        || !fits()) {
                    return false;
                }
            } else if (known.lastOffset() >= end) {
                break; // half a batch is never committed
            } else if (!replay(known)) {
                return false;
            }
        }
        crowded = false;
        late.caughtUp();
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
            records.replay(batch);
        } catch (RuntimeException e) { // bad records must stop this machine only, not the shard
            lose(StopReason.CONTRADICTED, e);
            return false;
        }
        applied = batch.lastOffset() + 1;
        shard.progressed(); // a long log may take more than shards.hangTimeout
        return true;
    }

    /**
     * Replays some records from disk: those appended before the group was opened, or by this
     * process as leader.
     */
    private boolean replay(long end) {
        int bytes = Math.min(log.sizes().messageBytes(), ReplaySlices.READ_BYTES);
        return switch (reader.readNow(log, applied, end, bytes)) {
            case ReadResult.Batches(List<StoredBatch> found) -> replay(found);
            case ReadResult.Damaged _ -> {
                damaged = true;
                if (!log.isRepairing()) {
                    lose(StopReason.DAMAGED, null);
                }
                yield false; // otherwise the log is read again after its repair
            }
            case LogRead.BelowLowMark below -> {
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
        boolean stopped = false;
        for (StoredBatch batch : batches) {
            all = all && (stopped || replay(batch));
            stopped = stopped || awaitsCheckpoint();
            batch.payload().release();
        }
        return all;
    }

    // ------------------------------------------------------------------ leading

    /**
     * Brings the machine up to the end of the log, which the new leader commits as a whole. False
     * if the log cannot be read yet: retry a little later.
     *
     * @param afterLoss whether an operator has accepted that the log lacks records
     */
    public boolean lead(boolean afterLoss) {
        Invariant.check(!leading, "a consumer controller leads once per term");
        if (stale && !tryRebuild()) {
            slices.begin(); // the caller waits for the disk, not for a slice
            return false;
        }
        damaged = false;
        if (lost || !catchUp(log.endOffset())) {
            return false;
        }
        // A forced recovery may have chosen a copy that got the snapshot, but not all records
        // before it.
        // Only payloads of pipelines are missing then, and their tasks fail with that reason.
        while (afterLoss && applied > log.endOffset()) {
            int count = (int) Math.min(applied - log.endOffset(), GapBatch.MOST_OFFSETS);
            log.append(new HeapPayload(GapBatch.of(0, count, 0, 1)), count, true, () -> {});
        }
        if (applied > log.endOffset()) {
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

    public ReplaySlices slices() {
        return slices;
    }

    /** Whether the log is damaged and awaits its repair. */
    public boolean isDamaged() {
        return damaged;
    }

    /**
     * Ends the term. The machine may hold entries that the log will never contain, so it is
     * rebuilt.
     */
    public void deposed() {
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

    /** Appends a record that its machine has applied already. */
    public void append(StoredMachine owner, byte[] record, long timestampMs) {
        records.passed(owner, record.length);
        ByteBuffer batch = BatchBuilder.single(timestampMs, null, record, List.of());
        log.append(new HeapPayload(batch), 1, () -> {});
    }

    /**
     * Counts a leader's heap, and may take a snapshot. That is stored once all records appended so
     * far are committed.
     */
    public void takeSnapshotIfDue() {
        heap.count(machines);
        if (!lost && snapshots.isDue(machines)) {
            drivers.forEach(LogMachine::appendAll);
            snapshots.take(machines, log.endOffset());
        }
    }

    /** Returns true if the machines of a follower have replayed the whole log. */
    public boolean isCurrent() {
        return !leading && !stale && !lost && !closed && applied == log.endOffset();
    }

    /** Takes a snapshot soon, however little the log has grown. */
    public void demandSnapshot() {
        snapshots.demand();
        drivers.forEach(LogMachine::queueFlush);
        onOwnThread();
    }

    public boolean isSnapshotDue() {
        return !lost && snapshots.isDue(machines);
    }

    /** Counts the heap that a leader has taken in this turn. */
    public void countHeap() {
        heap.count(machines);
    }

    public void close() {
        closed = true;
        heap.close();
        fresh.clear();
    }
}
