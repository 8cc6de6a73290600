package io.hadron.control.journal;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.HeapAccount;
import io.hadron.control.shard.HeapAccount.Use;
import io.hadron.control.shard.HeapOverfilledException;
import io.hadron.core.model.NamespaceName;
import io.hadron.storage.LogBounds;
import java.util.List;

/** Counts the heap of the machines of one replica. Shard thread only. */
final class MachineHeap {
    /** Stored state takes up to this many times its size in the heap. */
    private static final int UNPACKED = 6;

    /** The log after a snapshot adds up to this many times the state of the snapshot. */
    private static final int LOG_GROWTH = 4;

    private final ReplicaLog log;
    private final ConsumerSnapshots snapshots;
    private final HeapAccount account;
    private final HeapAccount.Share share;
    private int pipelines;
    private boolean closed;

    MachineHeap(
            ReplicaLog log,
            ConsumerSnapshots snapshots,
            HeapAccount account,
            NamespaceName namespace) {
        this.log = log;
        this.snapshots = snapshots;
        this.account = account;
        this.share = account.open(log.group(), namespace);
    }

    void count(List<StoredMachine> machines) {
        long held = 0;
        long reserved = 0;
        long history = 0;
        long rows = 0;
        long rowBytes = 0;
        long openPayloads = 0;
        long historyPayloads = 0;
        int count = 0;
        for (StoredMachine machine : machines) {
            StoredMachine.Heap heap = machine.heap();
            held += heap.held();
            reserved += heap.reserved();
            history += heap.history();
            rows += machine.rowCount();
            rowBytes += machine.rowBytes();
            openPayloads += machine.openPayloadBytes();
            historyPayloads += machine.historyPayloadBytes();
            count += heap.pipelines();
        }
        share.set(Use.BACKLOG, held);
        share.set(Use.RESERVED, reserved);
        share.set(Use.HISTORY, history);
        share.set(Use.CACHE, 0);
        share.setRows(rows, rowBytes);
        share.setPayloads(openPayloads, historyPayloads, count);
        countPipelines(closed ? 0 : count);
    }

    private void countPipelines(int count) {
        account.addPipelines(count - pipelines);
        pipelines = count;
    }

    /** Counts a snapshot that is being loaded, or throws {@link HeapOverfilledException}. */
    void loading(long bytes) {
        log.shard().progressed();
        share.set(Use.BACKLOG, bytes);
        share.set(
                Use.CACHE, snapshots.bytes() / 2 * 3); // the stored bytes, and the reader's tables

        requireRoom(snapshots.end());
    }

    /** Counts the machines of a snapshot, or throws {@link HeapOverfilledException}. */
    void loaded(List<StoredMachine> machines) {
        count(machines);
        requireRoom(snapshots.end());
    }

    /**
     * Counts machines that have replayed the log up to an offset, or throws {@link
     * HeapOverfilledException}.
     */
    void replayed(List<StoredMachine> machines, long applied) {
        long before = share.bytes();
        count(machines);
        if (share.bytes() > before) {
            requireRoom(applied);
        }
    }

    private void requireRoom(long applied) {
        if (share.bytes() > HeapAccount.SMALL_BYTES
                && account.isOverfilled(log.sizes().heapBytes())) {
            share.giveUp(wholeBytes(applied));
            close();
            throw new HeapOverfilledException(account);
        }
    }

    /** Estimates the heap for the whole state, including the part that is not loaded. */
    private long wholeBytes(long applied) {
        LogBounds bounds = log.shard().store().bounds(log.group());
        long rest =
                bounds.sizeBytes()
                        / Math.max(1, bounds.end() - bounds.lowMark())
                        * Math.max(0, bounds.end() - applied);
        long mostRest = LOG_GROWTH * Math.max(snapshots.bytes(), log.sizes().snapshotBytes());
        return Math.max(share.bytes(), UNPACKED * snapshots.bytes())
                + UNPACKED * Math.min(rest, mostRest);
    }

    void close() {
        closed = true;
        share.close();
        countPipelines(0);
    }
}
