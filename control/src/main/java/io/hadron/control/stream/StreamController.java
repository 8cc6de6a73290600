package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.quota.DiskQuotas;
import io.hadron.control.session.Reply;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.Shard;
import io.hadron.control.share.Team;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
import io.hadron.core.partition.PartitionMachine;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.core.replication.StopReason;
import io.hadron.core.tier.TierRow;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.peer.TransactionMessage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a stream partition. The leader handles produce requests, acknowledgements, readers
 * and retention. Every replica tracks the producers from the log.
 *
 * <p>Shard thread only, except for methods documented otherwise.
 */
public final class StreamController implements ReadablePartition {

    private final PartitionPlace place;
    private final StreamServices services;
    private final Shard shard;
    private final PartitionMachine machine;
    private final PartitionEvents events;
    private final ServingState serving;
    private final CommitWatchers watchers = new CommitWatchers(this);
    private final Losses losses = new Losses(this);
    private final PartitionDormancy dormancy = new PartitionDormancy(this);
    private final PartitionStart start = new PartitionStart(this);
    private final ReplicaLog log;
    private final PartitionHeap heap;
    private final PartitionTables tables;
    private final BatchesAwaitingTerm awaitingTerm;
    private final PartitionTrims trims;
    private final Admission admission;

    /** Exists while this replica leads, from its first transaction on. */
    private volatile @Nullable PartitionParticipant participant;

    private volatile StreamSpec spec;
    private @Nullable PartitionQuota quota;
    private boolean hasNodeTier;
    private @Nullable Supplier<PartitionTier> tierOpener;
    private @Nullable PartitionTier tier;

    /** Opens the partition from disk. It serves once its term is established. */
    public StreamController(
            PartitionPlace place,
            long group,
            StreamSpec spec,
            Shard shard,
            StreamServices services) {
        this.place = place;
        this.services = services;
        this.shard = shard;
        this.spec = spec;
        this.serving = new ServingState(place, group, services);
        this.machine = new PartitionMachine(services.limits());
        this.admission = new Admission(this, machine, services.clock());
        this.trims = new PartitionTrims(this, services);
        this.awaitingTerm =
                new BatchesAwaitingTerm(
                        services.awaitingTermBudget(),
                        place.name().namespace().toString(),
                        shard,
                        serving::isComing,
                        this::admit);
        this.events = new PartitionEvents(this, machine, serving, admission, awaitingTerm);
        StoredState state = StoredState.atOpening(shard.store(), group);
        long applied = ProducerState.appliedIfReadable(state);
        this.log = new ReplicaLog(group, true, applied, state, shard, services.logs(), events);
        this.heap = new PartitionHeap(this, machine, services.logs().reader().heap());
        this.tables = new PartitionTables(this, machine, state, services);
        heap.count();
    }

    public void configure(StreamSpec changed) {
        spec = changed;
        findTier();
        checkTier();
    }

    /**
     * Sets the source of the partition's tier, before the first term.
     *
     * @param configured whether the node has a {@code tier.url}
     */
    public void tierBy(boolean configured, Supplier<PartitionTier> opener) {
        hasNodeTier = configured;
        tierOpener = opener;
        findTier();
    }

    void findTier() {
        if (tier == null
                && tierOpener != null
                && (spec.retention().isTiered() || storedTierRow() != null)) {
            tier = tierOpener.get();
            if (isServing()) {
                tier.lead();
            }
        }
    }

    public @Nullable ControlGroup controlGroup() {
        return metadata().controlGroup(new ControlGroupId(log.group()));
    }

    public @Nullable TierRow storedTierRow() {
        ControlGroup group = controlGroup();
        return group == null ? null : group.tier();
    }

    public Executor diskReads() {
        return services.logs().diskReads();
    }

    boolean hasNodeTier() {
        return hasNodeTier;
    }

    void checkTier() {
        if (tier != null && isServing()) {
            tier.checkSoon();
        }
    }

    @Override
    public @Nullable PartitionTier tier() {
        return tier;
    }

    @Override
    public int maxRecordBytes() {
        return (int) spec.maxRecordSize().bytes();
    }

    @Override
    public void attach(@Nullable PartitionListener listener) {
        watchers.attach(listener);
    }

    /** Takes over the call and answers it exactly once. */
    public void produce(ProduceCall call) {
        shard.checkThread();
        if (isServing() && !losses.holdsRecords()) {
            awaitingTerm.drain();
            admission.admit(call);
        } else if (!serving.isComing() || !awaitingTerm.add(call, dormancy.isDormant())) {
            admit(call);
        }
    }

    private void admit(ProduceCall call) {
        if (isServing() && losses.holdsRecords()) {
            call.release().run();
            Failure recalls = losses.recallRefusal();
            call.answer()
                    .refused(
                            AppendRefusal.NOT_LEADER,
                            recalls == null ? serving.awaitsReaders() : recalls);
        } else {
            admission.admit(call);
        }
    }

    @Override
    public PartitionDormancy dormancy() {
        return dormancy;
    }

    @Override
    public PartitionStart start() {
        return start;
    }

    @Override
    public long firstOffset() {
        return Math.max(firstBatchOffset(), start.offset());
    }

    @Override
    public long firstBatchOffset() {
        return tier == null ? log.lowMark() : tier.first();
    }

    @Override
    public long localFirst() {
        return tier == null ? log.lowMark() : tier.localFirst();
    }

    @Override
    public boolean isTiered(long offset) {
        return tier != null && offset < tier.localFirst() && offset >= tier.first();
    }

    @Override
    public Losses losses() {
        return losses;
    }

    @Override
    public void onAppend(Runnable action) {
        admission.onAppend = action;
    }

    public Imports imports() {
        return new Imports(this, machine, admission);
    }

    @Override
    public Failure notServing() {
        return serving.refusal();
    }

    /** Reports that the disk became full, or has enough space again. */
    public void setDiskFull(boolean full) {
        machine.setDiskFull(full);
        checkTier();
    }

    /** Holds the partition to the disk quota of its namespace. */
    public void limitBy(DiskQuotas quotas) {
        quota = new PartitionQuota(this, quotas);
    }

    public @Nullable PartitionQuota quota() {
        return quota;
    }

    /**
     * Takes the decisions of a transaction controller. A replica that does not lead ignores them.
     */
    public void received(TransactionMessage message) {
        shard.checkThread();
        if (isServing()) {
            participant().received(message);
        }
    }

    PartitionParticipant participant() {
        PartitionParticipant current = participant;
        if (current == null) {
            current = new PartitionParticipant(this, services);
            participant = current;
        }
        return current;
    }

    /** The part of this term's leader in Kafka's transactions; null unless this replica serves. */
    public @Nullable KafkaParticipant kafka() {
        return isServing() ? participant().kafka() : null;
    }

    @Nullable PartitionParticipant participantOrNull() {
        return participant;
    }

    void stopParticipant() {
        PartitionParticipant ended = participant;
        if (ended != null) {
            ended.stop();
            participant = null;
        }
    }

    void decided(Intent intent) {
        if (isServing()) {
            watchers.decided(intent);
        }
    }

    public TransactionState transactions() {
        return tables.transactions();
    }

    /** The ids of an OutTable stream; null for other streams. */
    public @Nullable IdState ids() {
        return tables.ids();
    }

    @Override
    public IntentTable intents() {
        return transactions().intents();
    }

    @Override
    public VisibleRecords visible() {
        return new VisibleRecords(this);
    }

    @Override
    public int maxBatchBytes() {
        return services.limits().maxBatchBytes();
    }

    @Override
    public long endSince(long timeMs) {
        return serving.endSince(timeMs, log.committedEnd());
    }

    @Override
    public MetadataView metadata() {
        return services.post().metadata();
    }

    @Override
    public TransactionPost post() {
        return services.post();
    }

    /** The readers and the listener that wait for commits. */
    public CommitWatchers watchers() {
        return watchers;
    }

    @Override
    public boolean read(long from, int maxBytes, Consumer<ReadResult> then) {
        return read(from, log.committedEnd(), maxBytes, then);
    }

    @Override
    public boolean read(long from, int maxBytes, Team team, Consumer<ReadResult> then) {
        return read(from, log.committedEnd(), maxBytes, team, then);
    }

    public boolean read(long from, long end, int maxBytes, Consumer<ReadResult> then) {
        return read(from, end, maxBytes, Team.UNLIMITED, then);
    }

    public boolean read(long from, long end, int maxBytes, Team team, Consumer<ReadResult> then) {
        shard.checkThread();
        return new PartitionRead(this, from, end, maxBytes, team, then)
                .start(services.logs().reader());
    }

    @Override
    public long originAt(long offset) {
        return log.origins().at(offset);
    }

    @Override
    public void offsetForTime(long timeMs, Team team, Reply<Long> reply) {
        new OffsetForTime(this, timeMs, team, reply).from(0);
    }

    /**
     * Removes idle producers and, on the leader, deletes old records. The node calls this
     * regularly.
     */
    public void enforceRetention() {
        shard.checkThread();
        if (serving.isClosed()) {
            return; // the partition may have a new controller already
        }
        tables.tidy();
        heap.count();
        trims.enforce();
    }

    /**
     * Deletes the committed batches that lie entirely below the offset.
     *
     * @param then receives the new first offset on the shard
     */
    public void trim(long before, Consumer<Long> then) {
        trim(before, Reply.of(then, _ -> then.accept(firstBatchOffset())));
    }

    /** As above. A tiered partition answers after the commit of its row, or fails. */
    public void trim(long before, Reply<Long> reply) {
        shard.checkThread();
        trims.before(before, reply);
    }

    public PartitionTrims trims() {
        return trims;
    }

    public boolean isClosed() {
        return serving.isClosed();
    }

    /**
     * Closes the controller for good, because the partition was deleted or the node is stopping.
     */
    public void close(StopReason reason) {
        if (reason == StopReason.SHUTDOWN) {
            tables.checkpoint();
        }
        serving.close();
        trims.close();
        tables.close();
        awaitingTerm.drain();
        log.close(reason);
        heap.close();
    }

    public TrafficObserver traffic() {
        return services.traffic();
    }

    @Override
    public PartitionPlace place() {
        return place;
    }

    public PartitionTables tables() {
        return tables;
    }

    @Override
    public long copiedDueMs(String schedule) {
        CopiedTimes times = tables.times();
        return times == null ? 0 : times.lastMs(schedule);
    }

    @Override
    public @Nullable ProducerRecord producer(long producerId) {
        return machine.producer(producerId);
    }

    @Override
    public StreamClock clock() {
        return services.clock();
    }

    @Override
    public StreamSpec spec() {
        return spec;
    }

    @Override
    public Compaction compaction() {
        return tables.compaction();
    }

    @Override
    public PartitionHeap heap() {
        return heap;
    }

    @Override
    public Shard shard() {
        return shard;
    }

    @Override
    public ReplicaLog log() {
        return log;
    }

    /**
     * The end offset up to which every replica holds the log, as far as this leader knows; at least
     * the low mark. Valid only while serving. Shard thread only.
     */
    public long heldByAll() {
        return Math.max(events.onAll(), log.lowMark());
    }

    /** Why the partition has stopped on this node until an operator acts, or null. Thread-safe. */
    public @Nullable StopReason gaveUp() {
        return serving.gaveUp();
    }

    @Override
    public boolean isServing() {
        return serving.isServing();
    }
}
