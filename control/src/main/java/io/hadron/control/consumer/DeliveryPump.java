package io.hadron.control.consumer;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Failures;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Team;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.RecordAudience;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.consumer.model.HeadLimit;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.ScreenedBatches;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.partition.Intent;
import io.hadron.proto.wire.Failure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns plans of the consumer machine into deliveries: reads the batches from memory or disk, and
 * hands out their messages. Shard thread only.
 */
final class DeliveryPump {
    private static final long RETRY_MS = 50;
    private static final int MAX_RECORDS = 16_384;

    private final LeadingMachine leader;
    private final ReadablePartition partition;
    private final ChannelTable channels;
    private final ReadMemory memory;
    private final HeadLimit limit = new Limits();
    private final GroupDirectory directory;
    private final HeapLimit heap;
    private final GroupLimits limits;
    private final Map<ObjectId, HeldBatches> held = new TreeMap<>();
    private boolean paused;
    private int passes;

    /** Exists from the first failed read of the tier on. */
    private @Nullable StalledGroups stalled;

    /**
     * The records that this run has screened. Screening spends no credit, so it needs its own
     * limit.
     */
    private int screened;

    DeliveryPump(
            LeadingMachine leader,
            ReadablePartition partition,
            ChannelTable channels,
            ReadMemory memory,
            GroupDirectory directory,
            HeapLimit heap,
            GroupLimits limits) {
        this.limits = limits;
        this.leader = leader;
        this.partition = partition;
        this.channels = channels;
        this.memory = memory;
        this.heap = heap;
        this.directory = directory;
    }

    private final class Limits implements HeadLimit {
        @Override
        public long of(ObjectId group, long head) {
            long room = heap.of(group, head);
            if (partition.intents().undecidedFrom(head) == null) {
                return room;
            }
            boolean waits = directory.waitsForTransactions(group);
            return Math.min(room, partition.visible().headLimit(head, waits));
        }

        @Override
        public boolean isLimited(ObjectId group) {
            return limits.isLimited(group);
        }

        @Override
        public int reserve(ObjectId group, int messages) {
            return limits.reserve(group, messages);
        }

        @Override
        public long readableFrom(ObjectId group) {
            return stalled != null && stalled.defersRetries(group) ? partition.localFirst() : 0;
        }
    }

    /** Hands out all messages that are in memory, and starts reads from disk for the others. */
    void run() {
        DeliveryPlan plan;
        screened = 0;
        if (passes != partition.log().passes()) {
            // Held batches may have records that key compaction has removed.
            passes = partition.log().passes();
            clear();
        }
        while (!paused
                && leader.isLeading()
                && !channels.isEmpty()
                && (plan = leader.plan(MAX_RECORDS, limit)) != null) {
            serve(plan);
            if (screened >= MAX_RECORDS) {
                leader.wake();
                return;
            }
        }
    }

    private void serve(DeliveryPlan plan) {
        if (channels.postpone(plan)) {
            return;
        }
        Intent undecided = partition.intents().undecidedAt(plan.ranges().first());
        // A group that is ordered by key must read the keys of new records before it parks them.
        if (undecided != null && !(plan.fresh() && leader.machine().needsKeys(plan))) {
            leader.park(plan, undecided.to());
            return;
        }
        HeldBatches group = heldFor(plan);
        List<StoredBatch> batches = group.from(toRead(plan), widens(plan));
        if (!batches.isEmpty()) {
            deliver(plan, batches);
            return;
        }
        // A single retry reads only its batch, and must not displace the batches of the next
        // messages.
        boolean aside = plan.ranges().count() == 1 && group.isAbove(plan.ranges().first());
        boolean tiered = partition.isTiered(plan.ranges().first());
        if (tiered && !aside) {
            group.clear(); // other groups can use the memory during the download
        }
        long readMs = partition.tier() == null ? 0 : leader.nowMs();
        // The machine keeps the plan until the read comes back; other groups go on.
        int readAfter = passes;
        boolean _ =
                partition.read(
                        plan.ranges().first(),
                        aside ? 1 : partition.log().sizes().messageBytes(),
                        teamOf(plan),
                        result -> {
                            read(plan, result, aside, readMs);
                            if (readAfter != partition.log().passes()) {
                                forget(plan.group());
                            }
                        });
    }

    private Team teamOf(DeliveryPlan plan) {
        DeliveryChannel member = partition.tier() == null ? null : channels.get(plan.member());
        return member == null ? Team.UNLIMITED : new ReadRules(partition).teamOf(member.caller());
    }

    private void read(DeliveryPlan plan, ReadResult result, boolean aside, long readMs) {
        boolean tiered = partition.isTiered(plan.ranges().first());
        if (!leader.isLeading() || (tiered && isOutdated(plan))) {
            if (result instanceof ReadResult.Batches found) {
                found.batches().forEach(batch -> batch.payload().release());
            }
            if (leader.isLeading()) {
                leader.abandon(plan);
                leader.queueFlush();
            }
            return;
        }
        switch (result) {
            case ReadResult.Batches found when found.batches().isEmpty() -> {
                // The other replicas have committed the records, but this node's disk is behind.
                leader.abandon(plan);
                pause();
            }
            case ReadResult.Batches found
                    when BatchRecords.isLostPack(found.batches().getFirst()) ->
                    passLoss(plan, found.batches());
            case ReadResult.Batches found when aside -> deliver(plan, found.batches());
            case ReadResult.Batches found -> {
                HeldBatches group = heldFor(plan);
                deliver(plan, group.take(found.batches(), toRead(plan), widens(plan)));
            }
            case ReadResult.Deleted deleted -> {
                leader.abandon(plan);
                leader.step(new ConsumerInput.LogTrimmed(deleted.firstOffset()));
            }
            case ReadResult.TierWait wait ->
                    stall(plan, new ReadRules(partition).failure(wait), readMs);
            case ReadResult.Overloaded busy when tiered ->
                    stall(plan, Failures.tierWait(partition.place(), busy.what()), readMs);
            case ReadResult.Damaged bad when tiered ->
                    stall(plan, new ReadRules(partition).failure(bad), readMs);
            case ReadResult.Overloaded _ -> {
                leader.abandon(plan);
                clear(); // held batches use the memory that is short
                pause();
            }
            case ReadResult.Damaged bad -> {
                leader.abandon(plan);
                // The members leave, so that the damaged batch is not read again and again. A later
                // subscriber gets the same error.
                channels.failGroup(plan.group(), new ReadRules(partition).failure(bad));
            }
        }
        leader.queueFlush();
    }

    private void passLoss(DeliveryPlan plan, List<StoredBatch> gap) {
        GroupStatus before = leader.status(plan.group());
        deliver(plan, gap);
        GroupStatus after = leader.status(plan.group());
        if (before != null && after != null) {
            leader.step(
                    new ConsumerInput.CountLost(
                            plan.group(), after.progress().head() - before.progress().head()));
        }
    }

    /** During a download the member may have left, or the group may have been moved. */
    private boolean isOutdated(DeliveryPlan plan) {
        return channels.get(plan.member()) == null || !leader.machine().isOpen(plan);
    }

    private void stall(DeliveryPlan plan, Failure cause, long readMs) {
        forget(plan.group());
        if (stalled == null) {
            stalled = new StalledGroups(leader, partition, channels);
        }
        stalled.failed(plan, cause, readMs);
    }

    /** Returns why the tier does not give a group its next messages, or null. */
    @Nullable Failure problem(ObjectId group) {
        return stalled == null ? null : stalled.problem(group);
    }

    /** The group has been moved. */
    void endStall(ObjectId group) {
        if (stalled != null) {
            stalled.forget(group);
        }
    }

    private void deliver(DeliveryPlan plan, List<StoredBatch> batches) {
        if (stalled != null) {
            stalled.served(plan.group());
        }
        // The socket may have filled during the read.
        if (channels.postpone(plan)) {
            batches.forEach(batch -> batch.payload().release());
            return;
        }
        channels.learnRecordSize(batches);
        leader.countTombstones(plan.group());
        if (leader.machine().needsKeys(plan)
                || KeyAndDelayReader.hasDelays(batches)
                || (hasTypes(plan) && !isScreened(plan))) {
            // Other partitions may have used the room while this one was reading.
            long first = plan.ranges().first();
            if (plan.fresh()
                    && heap.of(plan.group(), first) - first < (plan.ranges().count() + 1) / 2) {
                batches.forEach(batch -> batch.payload().release());
                leader.abandon(plan);
                return;
            }
            ScreenedBatches read =
                    KeyAndDelayReader.read(
                            plan,
                            batches,
                            partition.intents(),
                            RecordAudience.ofGroup(partition, plan.group()));
            screened += read.records().size() + (int) read.unmatched().count();
            if (plan.fresh() && read.end() > first) {
                heldFor(plan).screened = OffsetRanges.of(first, read.end()).minus(read.unmatched());
            }
            if (leader.screen(plan, read)) {
                batches.forEach(batch -> batch.payload().release());
                return;
            }
        }
        DeliverySelection selection =
                DeliverySelection.of(
                        plan, batches, partition.intents(), heldFor(plan).kept(), widens(plan));
        if (!leader.deliver(plan, selection)) {
            return;
        }
        HeldBatches group = held.get(plan.group());
        if (group != null) {
            group.releaseBelow(selection.readTo());
        }
    }

    private boolean hasTypes(DeliveryPlan plan) {
        SchemaObject.GroupInfo group = partition.metadata().group(plan.group());
        return group != null && !group.spec().types().isEmpty();
    }

    /** Spares a consumer with little credit the opening of the same batch for every few records. */
    private boolean isScreened(DeliveryPlan plan) {
        return !plan.fresh() && plan.ranges().minus(heldFor(plan).screened).isEmpty();
    }

    /** A plan is as wide as the credit, but few of its records may have the group's types. */
    private OffsetRanges toRead(DeliveryPlan plan) {
        return plan.fresh() && hasTypes(plan)
                ? OffsetRanges.of(plan.ranges().first(), plan.ranges().first() + MAX_RECORDS)
                : plan.ranges();
    }

    private HeldBatches heldFor(DeliveryPlan plan) {
        return held.computeIfAbsent(plan.group(), _ -> new HeldBatches(memory));
    }

    /** A plan is as wide as the credit, and most offsets of a compacted stream may be empty. */
    private boolean widens(DeliveryPlan plan) {
        return plan.fresh() && partition.visible().isSparse();
    }

    private void pause() {
        if (!paused) {
            paused = true;
            partition
                    .shard()
                    .schedule(
                            RETRY_MS,
                            () -> {
                                paused = false;
                                leader.queueFlush();
                            });
        }
    }

    /** Drops a group's held batches: its position was moved, or its last consumer has left. */
    void forget(ObjectId group) {
        HeldBatches batches = held.remove(group);
        if (batches != null) {
            batches.clear();
        }
    }

    void clear() {
        held.values().forEach(HeldBatches::clear);
        held.clear();
    }
}
