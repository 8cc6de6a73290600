package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Reply;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.Retention;
import io.hadron.core.partition.Intent;
import io.hadron.core.tier.TierSettings;
import io.hadron.storage.RetentionPolicy;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import java.time.Duration;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Deletes old batches of a partition. Replicas copy whole batches, so the low mark is always the
 * start of a batch. Shard thread only.
 */
public final class PartitionTrims {
    /** Clocks of nodes never differ this much, unless one was wrong. */
    private static final long WRONG_AHEAD_MS = 24 * 3_600_000;

    private final StreamController partition;
    private final StreamServices services;
    private final RetentionHold hold;

    /** The highest mark that a leader has chosen, if this replica had to hold it back. */
    private long heldBack;

    private int retries;
    private boolean retrying;

    /**
     * The offsets below which batches exceed the stream's retention.
     *
     * @param free by either limit, as far as no holder needs them
     * @param bySize by size, which no holder stops; 0 if none is in the way
     * @param expired by age, as if there were no holders; 0 if none is in the way
     */
    private record Marks(long free, long bySize, long expired) {}

    PartitionTrims(StreamController partition, StreamServices services) {
        this.partition = partition;
        this.services = services;
        this.hold = new RetentionHold(partition);
    }

    /** Thread-safe. */
    public RetentionHold hold() {
        return hold;
    }

    public RetentionPolicy policy(@Nullable DataSize size, @Nullable Duration time) {
        return new RetentionPolicy(
                size == null ? Long.MAX_VALUE : size.bytes(),
                time == null ? Long.MIN_VALUE : services.clock().keptFrom(time.toMillis()),
                wrongAfterMs());
    }

    /** Returns the policy for the whole log, with the tier. */
    public RetentionPolicy policy() {
        Retention limits = hold.limits(partition.spec().retention());
        return policy(limits.size(), limits.time());
    }

    public long wrongAfterMs() {
        return services.clock().wallMs() + WRONG_AHEAD_MS;
    }

    /** Returns the tier if records may be deleted only through its row. */
    private @Nullable PartitionTier holder() {
        PartitionTier tier = partition.tier();
        return tier != null && tier.holdsTrims() ? tier : null;
    }

    /** The regular check of the leader, or of the stand-in of a dormant partition. */
    void enforce() {
        if (partition.isServing()) {
            trimTo(Math.max(partition.intents().forgottenEnd(), partition.firstBatchOffset()));
            partition.start().trim();
        } else if (!partition.dormancy().isStandIn()) {
            hold.clear();
            return;
        }
        hold.renew(this::enforceLimits);
        enforceLimits();
    }

    private void enforceLimits() {
        if (partition.isClosed()) {
            return;
        }
        PartitionTier tier = partition.tier();
        if (tier != null) {
            tier.enforce();
        }
        if (holder() == null) {
            enforce(partition.spec().retention());
        }
    }

    /** Deletes the batches that exceed the stream's retention. */
    private void enforce(Retention retention) {
        if (retention.time() == null && retention.size() == null) {
            return;
        }
        Retention limits = hold.limits(retention);
        RetentionPolicy policy =
                policy(limits.size(), mayMissHolders(retention) ? null : limits.time());
        ReplicaLog log = partition.log();
        Store store = partition.shard().store();
        long committed = log.committedEnd();
        long finished = Math.max(hold.finishedEnd(), log.lowMark());
        services.logs()
                .diskReads()
                .execute(() -> {
                    try {
                        Marks marks = search(store, log.group(), policy, committed, finished);
                        partition.shard().execute(() -> retain(marks));
                    } catch (StoreClosedException e) {
                        return; // the node is stopping; retention continues after the next start
                    }
                });
    }

    /**
     * A leader that reaches no majority may be deposed, and would not learn of a new holder or a
     * seek. It keeps its own low mark when it leads again, so its deletion would be final.
     */
    private boolean mayMissHolders(Retention retention) {
        ControlGroup group = partition.controlGroup();
        NodeId self = partition.log().node();
        return group != null
                && partition.isServing()
                && RecordHolders.isOn(partition.metadata().featureLevel(), retention)
                && !GroupPair.canBeHeld(
                        group, node -> node.equals(self) || services.logs().peers().isUp(node));
    }

    /** Runs on a disk thread. One search is enough unless a holder is in the way. */
    private static Marks search(
            Store store, long group, RetentionPolicy policy, long committed, long finished) {
        long wanted = store.retentionOffset(group, policy, committed);
        if (wanted <= finished) {
            return new Marks(wanted, 0, 0);
        }
        long bySize =
                store.retentionOffset(group, RetentionPolicy.bySize(policy.maxBytes()), committed);
        return new Marks(
                store.retentionOffset(group, policy, finished),
                bySize,
                wanted > bySize ? wanted : 0);
    }

    /**
     * Deletes the committed batches that lie entirely below an offset.
     *
     * @param reply receives the new first offset on the shard
     */
    void before(long offset, Reply<Long> reply) {
        if (offset >= partition.log().committedEnd() || offset <= partition.localFirst()) {
            delete(offset, reply);
            return;
        }
        boolean _ =
                partition.read(
                        offset,
                        1,
                        result -> {
                            PartitionTier tier = holder();
                            if (result instanceof ReadResult.Batches found
                                    && !found.batches().isEmpty()) {
                                long mark = found.batches().getFirst().baseOffset();
                                found.batches().forEach(batch -> batch.payload().release());
                                delete(mark, reply);
                            } else if (tier != null && offset <= tier.tierEnd()) {
                                delete(offset, reply);
                            } else {
                                reply.answer(partition.firstBatchOffset());
                            }
                        });
    }

    private void delete(long mark, Reply<Long> reply) {
        PartitionTier tier = holder();

        if (tier == null) {
            if (mark > partition.log().lowMark() || mark >= partition.log().committedEnd()) {
                trimAsLeader(mark);
            }
            reply.answer(partition.firstBatchOffset());
        } else {
            tier.deleteBefore(mark, reply);
        }
    }

    private void retain(Marks marks) {
        if (holder() != null || partition.isClosed()) {
            return; // tiering has begun during the search, or the partition is gone
        }
        // A seek or a new holder may have come during the search.
        long from = Math.max(marks.bySize, marks.free <= hold.finishedEnd() ? marks.free : 0);
        if (partition.isServing() && marks.bySize > 0) {
            hold.deleting(allowed(marks.bySize));
        }
        retain(from);
        hold.expired(marks.expired);
    }

    private void retain(long from) {
        if (partition.dormancy().isStandIn()
                && partition.visible().beforeStarts(from) > partition.log().lowMark()) {
            partition.dormancy().wake();
        }
        if (partition.isServing() && partition.place().name().equals(SystemStreams.EVENTS)) {
            // The last record tells the next leader where to continue.
            partition.trim(Math.min(from, partition.visible().lastRecordOffset()), _ -> {});
            return;
        }
        trimAsLeader(from);
        obstruct(from);
    }

    /** Asks to roll back the transactions that keep expired batches below an offset. */
    public void obstruct(long from) {
        PartitionParticipant participant = partition.participantOrNull();
        if (participant != null) {
            participant.obstructed(from);
        }
    }

    /** Raises the low mark if this replica leads. The offset must be the start of a batch. */
    public void trimAsLeader(long newLowMark) {
        if (partition.isServing()) {
            PartitionTier tier = holder();
            trimTo(allowed(tier == null ? newLowMark : Math.min(newLowMark, tier.intactEnd())));
            partition.watchers().wake();
        }
    }

    /** Lowers a mark to the end of the batches that may leave the disk. */
    public long allowed(long wanted) {
        SortedMap<Long, Intent> open = partition.intents().open();
        long mark = Math.min(wanted, partition.log().committedEnd());
        mark = open.isEmpty() ? mark : Math.min(mark, open.firstKey());
        // A Kafka consumer with all records stands before these term starts, and must stay in
        // range.
        boolean topic = !partition.place().name().namespace().equals(NamespaceName.SYSTEM);
        return topic ? partition.visible().beforeStarts(mark) : mark;
    }

    /** Trims to a mark that a leader has chosen, as far as this replica has evidence of its own. */
    void trimTo(long mark) {
        if (mark <= partition.log().lowMark()) {
            return;
        }
        long proven = proven(mark);
        drop(proven);
        if (proven < mark) {
            heldBack = Math.max(heldBack, mark);
            retryLater();
        }
    }

    private long proven(long mark) {
        if (!partition.hasNodeTier()) {
            return mark;
        }
        ControlGroup group = partition.controlGroup();
        if (group != null && group.term() < partition.log().term()) {
            return 0; // tiering may have begun with the term that the metadata lack
        }
        partition.findTier();
        PartitionTier tier = holder();
        return tier == null ? mark : tier.seenUpTo(mark);
    }

    /** Takes up a trim that was held back. */
    public void resume() {
        if (partition.isClosed()) {
            return;
        }
        trimTo(heldBack);
        if (heldBack <= partition.log().lowMark()) {
            retries = 0;
            close();
        }
        partition.checkTier();
    }

    private void retryLater() {
        if (!retrying) {
            retrying = true;
            PartitionTier tier = partition.tier();
            TierSettings.Times times = tier == null ? TierSettings.Times.DEFAULT : tier.times();
            partition
                    .shard()
                    .schedule(
                            Math.min(times.sweepMs(), times.pauseMs() << Math.min(retries++, 8)),
                            () -> {
                                retrying = false;
                                resume();
                            });
        }
    }

    /** Withdraws the report of a trim that waits. */
    void close() {
        PartitionTier tier = partition.tier();
        if (tier != null) {
            tier.withdrawUnseen();
        }
    }

    private void drop(long newLowMark) {
        ReplicaLog log = partition.log();
        PartitionTables tables = partition.tables();
        if (newLowMark > log.lowMark()) {
            tables.checkpoint(); // batches below the low mark cannot be replayed
            PartitionTier tier = holder();
            log.originIndex().keepFrom(tier == null ? Long.MAX_VALUE : tier.row().first());
            long forgotten = partition.intents().forgottenEnd();
            log.trim(Math.min(Math.min(newLowMark, tables.neededFrom()), log.committedEnd()));
            partition.intents().trimmed(log.lowMark());
            if (tier != null && partition.intents().forgottenEnd() > forgotten) {
                log.cleaning().outdateReads();
            }
        }
    }
}
