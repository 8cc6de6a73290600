package io.hadron.control.stream;

import io.hadron.control.session.Failures;
import io.hadron.control.shard.HeapAccount;
import io.hadron.control.shard.HeapAccount.Use;
import io.hadron.control.shard.HeapOverfilledException;
import io.hadron.control.share.Team;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.PartitionMachine;
import io.hadron.core.partition.ids.IdIndex;
import io.hadron.core.pipeline.view.ListHeapBudget;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.DeletedIds;
import io.hadron.proto.wire.Failure;
import org.jspecify.annotations.Nullable;

/**
 * Counts the heap for the tables of one replica, and limits what its leader adds. Followers must
 * hold whatever the leader admits, so the limits are those of the smallest heap among the replicas.
 * Shard thread only.
 */
public final class PartitionHeap {
    private static final int INTENT_BYTES = 300;

    /** A partition always takes this many producers and open batches. */
    private static final int LEAST_ENTRIES = 16;

    private final StreamController partition;
    private final PartitionMachine machine;
    private final HeapAccount account;
    private final HeapAccount.Share share;
    private long version = -1;
    private long smallestHeap;

    PartitionHeap(StreamController partition, PartitionMachine machine, HeapAccount account) {
        this.partition = partition;
        this.machine = machine;
        this.account = account;
        this.share = account.open(partition.log().group(), partition.place().name().namespace());
    }

    private long heapBytes() {
        MetadataView view = partition.metadata();
        if (view.version() != version) {
            version = view.version();
            smallestHeap = partition.log().sizes().heapBytes();
            ControlGroup group = view.controlGroup(new ControlGroupId(partition.log().group()));
            if (group != null) {
                for (NodeId id : group.holders()) {
                    NodeInfo node = id.equals(partition.log().node()) ? null : view.node(id);
                    long heap = node == null ? 0 : node.profile().heapBytes();
                    smallestHeap = heap == 0 ? smallestHeap : Math.min(smallestHeap, heap);
                }
            }
        }
        return smallestHeap;
    }

    /** Returns the bytes that a pipeline or group may add to the backlog that it holds. */
    public long backlogRoom(long ownBytes) {
        return share.room(heapBytes(), ownBytes);
    }

    public long copyRoom() {
        return account.copyRoom(heapBytes());
    }

    public void addExport(Team team, long bytes) {
        account.addExport(team, bytes);
    }

    public boolean admitsExport(Team team, long exceptBytes) {
        return account.admitsExport(partition.log().sizes().heapBytes(), team, exceptBytes);
    }

    /** Returns the disk space for the resting instances of the namespace on this node. */
    public long namespaceRowBytes() {
        return share.namespaceRowBytes();
    }

    /** Returns the records that the pipelines of the namespace keep on this node. */
    public HeapAccount.Payloads namespacePayloads() {
        return share.namespacePayloads();
    }

    /** Tells whether the heap could not hold the resting instances, at this size for each. */
    public boolean rowsExceedHeap(long instanceBytes) {
        return share.rowsExceed(heapBytes(), instanceBytes);
    }

    public ListHeapBudget listRoom() {
        return account.listRoom(heapBytes());
    }

    public boolean isBacklogOutgrown() {
        return account.hasOutgrown(heapBytes());
    }

    /** Returns the part of one pipeline on this partition in a fraction of the heap. */
    public long pipelinePart(int fraction) {
        return account.part(heapBytes() / fraction);
    }

    public boolean isFullFor(Use use) {
        return !share.admits(heapBytes(), use, 1);
    }

    void count() {
        IdState ids = partition.ids();
        share.set(Use.IDS, ids == null ? 0 : ids.index().peakBytes(0));
        share.set(Use.PRODUCERS, machine.producerBytes() + partition.transactions().kafkaBytes());
        share.set(Use.TRANSACTIONS, (long) INTENT_BYTES * partition.intents().open().size());
    }

    /** Counts ids that are being loaded. Returns false if the heap does not hold them. */
    boolean holdsIds(long bytes) {
        share.set(Use.IDS, bytes);
        return bytes <= HeapAccount.SMALL_BYTES
                || !account.isOverfilled(partition.log().sizes().heapBytes());
    }

    HeapOverfilledException giveUp(long neededBytes) {
        share.giveUp(neededBytes);
        return new HeapOverfilledException(account);
    }

    /** Returns why the tables have no room for the batch, or null. */
    @Nullable Failure refusal(BatchInfo batch) {
        if (batch.transactional()
                && partition.intents().open().size() >= LEAST_ENTRIES
                && isFullFor(Use.TRANSACTIONS)) {
            return full("open transactions", "Commit or close transactions (hadron tx list)");
        }
        if (machine.addsProducer(batch)
                && machine.producerCount() >= LEAST_ENTRIES
                && isFullFor(Use.PRODUCERS)) {
            return full("the producers of the last hour", "Keep publishers open and reuse them");
        }
        return idRefusal(batch.count());
    }

    /** Returns why the index has no room for the ids of a copied gap or landmark, or null. */
    @Nullable Failure controlRefusal(BatchView batch) {
        DeletedIds deleted = DeletedIds.in(batch);
        return deleted == null ? null : idRefusal(deleted.entries().size());
    }

    private @Nullable Failure idRefusal(int added) {
        IdState ids = partition.ids();
        return ids == null || hasRoom(ids.index(), added)
                ? null
                : full(
                        "the ids of OutTable streams",
                        "Lower dedupe.maxIds of this stream to " + ids.index().entries() / 4 * 3);
    }

    /** Ids are refused, not forgotten early: a forgotten id could be stored twice. */
    private boolean hasRoom(IdIndex index, int added) {
        Dedupe dedupe = partition.spec().dedupe();
        long held = index.peakBytes(0);
        return held <= HeapAccount.SMALL_BYTES
                || (dedupe != null && index.entries() >= dedupe.maxIds())
                || share.admits(heapBytes(), Use.IDS, index.peakBytes(added) - held);
    }

    private Failure full(String what, String remedy) {
        return Failures.builder(
                        ErrorCode.BACKPRESSURE,
                        partition.place()
                                + ": "
                                + what
                                + " fill their part of a heap of "
                                + (heapBytes() >> 20)
                                + " MiB")
                .setAdvice(
                        account.isPartial()
                                ? "The node still opens its partitions. Try again when it is ready."
                                : remedy + ", or raise HADRON_HEAP.")
                .build();
    }

    void close() {
        share.close();
    }
}
