package io.hadron.control.consumer;

import io.hadron.control.consumer.UnwrittenEntries.Urgency;
import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.log.ProgressPace;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.shard.MachineDeadline;
import io.hadron.control.shard.PendingEffects;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.Compaction;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerStep;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.consumer.model.HeadLimit;
import io.hadron.core.consumer.model.ScreenedBatches;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.ObjectId;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The consumer machine of a leader: takes inputs, makes the machine's entries durable, and has its
 * effects performed after that.
 *
 * <p>All entries of a turn of the shard become one record of the log, in one write; only very many
 * become several.
 *
 * <p>The other parts of the controller call this class. It calls none of them, but the {@link
 * Performer}. Shard thread only.
 */
final class LeadingMachine {
    /** From this feature level on, attempts count when messages are taken. */
    private static final int TAKES_LEVEL = 2;

    /** The following groups that the last install has found paused. */
    final Set<ObjectId> pausedAtSource = new TreeSet<>();

    private final StoredGroups stored;
    private final GivenUpGroups givenUp;
    private final ReadablePartition partition;
    private final ReplicaLog log;
    private final Shard shard;
    private final StreamClock clock;
    private final IntSupplier featureLevel;
    private final Performer performer;
    private final PendingEffects pending = new PendingEffects();
    private final PushOrder pushes = new PushOrder();
    private final ProgressPace pace;
    private final UnwrittenEntries entries;
    private final MachineDeadline deadline;
    private boolean leading;
    private boolean flushQueued;

    /** Carries out the decisions of the machine. */
    interface Performer {
        /** The machine has decided on a delivery; {@link #perform} pushes it, now or later. */
        void handedOut(ConsumerEffect.Deliver delivery);

        /**
         * Performs an effect.
         *
         * @param batches of a delivery: takes over a reference of each
         */
        void perform(ConsumerEffect effect, List<StoredBatch> batches, ConsumerReply reply);

        /** The turn ends: hands out all messages that can be handed out now. */
        void handOut();

        /** The machine has failed in this turn. */
        void failed();
    }

    LeadingMachine(
            ConsumerJournal journal,
            StoredGroups stored,
            GivenUpGroups givenUp,
            ReadablePartition partition,
            ConsumerServices services,
            Performer performer) {
        this.stored = stored;
        this.givenUp = givenUp;
        this.partition = partition;
        this.log = journal.log();
        this.shard = partition.shard();
        this.clock = services.clock();
        this.featureLevel = services.logs()::featureLevel;
        this.performer = performer;
        this.pace = services.logs().pace();
        this.entries = new UnwrittenEntries(journal, stored, shard, clock, pace, this::queueFlush);
        this.deadline = new MachineDeadline(shard, clock, this::due);
    }

    // ------------------------------------------------------------------ term

    /** Begins a term. False if the groups' progress does not fit the partition. */
    boolean lead(long firstOffset, long committedEnd) {
        ConsumerStep first;
        try {
            stored.machine().losses(partition.losses().ofReaders());
            first = stored.machine().lead(log.term(), firstOffset, committedEnd, clock.millis());
        } catch (InvariantViolation | IllegalArgumentException e) {
            // Possible after a forced recovery from a replica that lacked committed records.
            givenUp.because(StopReason.LOG_LOST, e);
            return false;
        }
        leading = true;
        take(first, List.of(), ConsumerReply.NONE);
        return true;
    }

    /** Ends the term: effects that are not performed by now never will be. */
    void depose() {
        leading = false;
        pending.clear();
        entries.clear();
        pushes.clear();
        deadline.set(Long.MAX_VALUE);
    }

    boolean isLeading() {
        return leading;
    }

    /** Why a request cannot be served now, and where to go. Nothing was done. Any thread. */
    Failure notLeading() {
        StopReason gone = givenUp.reason();
        if (gone != null && partition.isServing()) {
            return givenUp.failure(gone);
        }
        return partition.isServing()
                ? Failures.of(
                        ErrorCode.UNAVAILABLE,
                        "the consumer controller of " + partition.place() + " is starting")
                : partition.notServing();
    }

    /**
     * The machine has failed and the input had no effect: this node stops serving the groups. The
     * input is not repeated here, as it may have caused the failure.
     */
    void tripped(RuntimeException defect) {
        leading = false;
        givenUp.because(StopReason.DEFECT, defect);
        // Not at once: effects of an earlier input may be half performed.
        shard.atTurnEnd(performer::failed);
    }

    // ------------------------------------------------------------------ inputs

    /** Takes an input that nobody waits for. */
    void step(ConsumerInput input) {
        step(input, ConsumerReply.NONE);
    }

    /** Takes an input; the reply comes on this shard when the outcome is durable. */
    void step(ConsumerInput input, ConsumerReply reply) {
        shard.checkThread();
        if (input instanceof ConsumerInput.Seek
                || input instanceof ConsumerInput.GroupConfigured
                || input instanceof ConsumerInput.InstallProgress) {
            // The committed end limits a group's new position, and the machine otherwise learns it
            // only once a turn.
            step(new ConsumerInput.LogAdvanced(partition.log().committedEnd()));
        }
        if (!leading) {
            reply.lost(notLeading());
            return;
        }
        ConsumerStep step;
        try {
            step = stored.machine().step(input, clock.millis());
        } catch (RuntimeException e) {
            tripped(e);
            reply.lost(Failures.of(ErrorCode.INTERNAL, partition.place() + ": " + e));
            return;
        }
        take(step, List.of(), reply);
        if (!step.effects().isEmpty()
                && step.effects().getLast() instanceof ConsumerEffect.SettleReply answer) {
            reply.decided(answer.results());
        }
    }

    /** Counts the tombstones that a group has missed, before its head passes their offsets. */
    void countTombstones(ObjectId group) {
        if (partition.spec().isEverCompacted() && partition.compaction().countsTombstones()) {
            Compaction compaction = partition.compaction();
            step(
                    new ConsumerInput.CountTombstones(
                            group, compaction.removed(), compaction.marks().common()));
        }
    }

    /** The next messages to read for a group, or null if there are none to hand out. */
    @Nullable DeliveryPlan plan(int maxRecords, HeadLimit limit) {
        try {
            return stored.machine().plan(maxRecords, limit, clock.millis());
        } catch (RuntimeException e) {
            tripped(e);
            return null;
        }
    }

    /** Hands out messages of a plan; takes over the batches. False if the machine has failed. */
    boolean deliver(DeliveryPlan plan, DeliverySelection selection) {
        ConsumerStep step;
        try {
            // A waiting offset without a record counts as skipped only if it may have had one.
            stored.machine()
                    .compacted(
                            plan.fresh()
                                    ? partition.visible().isSparse()
                                    : RecordLookup.mayLackRecords(partition));
            step =
                    stored.machine()
                            .deliver(plan, selection.records(), selection.readTo(), clock.millis());
        } catch (RuntimeException e) {
            selection.batches().forEach(batch -> batch.payload().release());
            tripped(e);
            return false;
        }
        take(step, selection.batches(), ConsumerReply.NONE);
        return true;
    }

    /** The messages of a plan could not be read: the machine plans them again. */
    void abandon(DeliveryPlan plan) {
        stored.machine().abandon(plan);
    }

    /** Ends a plan by parking its offsets below {@code end}. */
    void park(DeliveryPlan plan, long end) {
        ConsumerStep step;
        try {
            step = stored.machine().park(plan, end, clock.millis());
        } catch (RuntimeException e) {
            tripped(e);
            return;
        }
        take(step, List.of(), ConsumerReply.NONE);
    }

    /** Screens the records of a plan. Returns whether the plan has ended. */
    boolean screen(DeliveryPlan plan, ScreenedBatches read) {
        ConsumerStep step;
        try {
            stored.machine().wallAhead(clock.wallAheadMs());
            step = stored.machine().screen(plan, read, clock.millis());
        } catch (RuntimeException e) {
            tripped(e);
            return true;
        }
        if (step != null) {
            take(step, List.of(), ConsumerReply.NONE);
        }
        return step != null;
    }

    /** The group's status, or null if the machine does not know the group or has failed. */
    @Nullable GroupStatus status(ObjectId group) {
        try {
            return stored.machine().status(group);
        } catch (RuntimeException e) {
            tripped(e);
            return null;
        }
    }

    /** The steady clock, for time limits. */
    long nowMs() {
        return clock.millis();
    }

    /** The cluster's time, for comparisons with the times of records. */
    long wallMs() {
        return clock.wallMs();
    }

    /** For reading only. */
    ConsumerMachine machine() {
        return stored.machine();
    }

    // ------------------------------------------------------------------ effects

    /**
     * Keeps the entries of a step for the next record, and the effects until that record is
     * committed. Effects that need not wait are performed now.
     */
    private void take(ConsumerStep step, List<StoredBatch> batches, ConsumerReply reply) {
        boolean delivers = false;

        for (ConsumerEffect effect : step.effects()) {
            if (effect instanceof ConsumerEffect.Deliver deliver) {
                delivers = true;
                performer.handedOut(deliver);
            }
            route(effect, step, batches, reply);
        }
        entries.add(step.entries());
        if (step.effects().isEmpty() && !step.entries().isEmpty()) {
            entries.need(Urgency.AWAITED);
        } else if (!step.entries().isEmpty()) {
            entries.holdAtMost(pace.holdMs(GroupSpec.DEFAULT_COMMIT_WITHIN.toMillis()));
        }
        if (!delivers) {
            batches.forEach(batch -> batch.payload().release());
        }
        queueFlush();
    }

    private void route(
            ConsumerEffect effect,
            ConsumerStep step,
            List<StoredBatch> batches,
            ConsumerReply reply) {
        boolean ordered =
                effect instanceof ConsumerEffect.Deliver
                        || effect instanceof ConsumerEffect.Barrier;
        if (effect instanceof ConsumerEffect.SettleReply answer
                && !answer.early()
                && reply.commitWithinMs() != ConsumerReply.AWAITED) {
            entries.holdAtMost(log.isHandingOver() ? 0 : pace.holdMs(reply.commitWithinMs()));
            performer.perform(effect, batches, reply);
            return;
        }
        if (effect.isEarly() && (!ordered || pushes.isEmpty())) {
            performer.perform(effect, batches, reply);
            return;
        }
        if (effect instanceof ConsumerEffect.Reply
                && reply.equals(ConsumerReply.NONE)
                && step.entries().isEmpty()) {
            return; // the answer to a grant of credit goes to nobody
        }
        Runnable perform = () -> performer.perform(effect, batches, reply);
        Runnable drop = () -> drop(effect, batches, reply);
        if (effect.isEarly()) {
            pushes.add(perform, drop).run();
            return;
        }
        entries.need(
                effect instanceof ConsumerEffect.CommitApplied ? Urgency.APPLIED : Urgency.AWAITED);
        if (ordered) {
            pending.add(pushes.add(perform, drop), () -> {});
        } else {
            pending.add(perform, drop);
        }
    }

    /** Runs an action when the whole log is committed, or {@code drop} if the term ends first. */
    void afterCommit(Runnable action, Runnable drop) {
        pending.add(action, drop);
        entries.need(Urgency.AWAITED);
        queueFlush();
    }

    Failure termEnded() {
        return Failures.builder(
                        ErrorCode.LEADER_CHANGED, partition.place() + ": the leader's term ended")
                .setOutcome(Outcome.UNKNOWN)
                .build();
    }

    /** The term has ended before the effect: releases its batches, or fails its request. */
    private void drop(ConsumerEffect effect, List<StoredBatch> batches, ConsumerReply reply) {
        switch (effect) {
            case ConsumerEffect.Deliver _ -> batches.forEach(batch -> batch.payload().release());
            case ConsumerEffect.SettleReply _, ConsumerEffect.Reply _ -> reply.lost(termEnded());
            case ConsumerEffect.PublishDeadLetter _,
                    ConsumerEffect.Skipped _,
                    ConsumerEffect.CommitApplied _,
                    ConsumerEffect.Barrier _,
                    ConsumerEffect.LanesMoved _,
                    ConsumerEffect.ReservationRenewed _,
                    ConsumerEffect.CreditChanged _,
                    ConsumerEffect.EpochStarted _,
                    ConsumerEffect.MemberDismissed _ -> {}
        }
    }

    // ------------------------------------------------------------------ turns

    /** Hands out messages and writes entries at the end of this turn. */
    void queueFlush() {
        if (!flushQueued) {
            flushQueued = true;
            shard.atTurnEnd(this::flush);
        }
    }

    /** As {@link #queueFlush}, from any thread. */
    void wake() {
        shard.execute(this::queueFlush);
    }

    private void flush() {
        if (!leading) {
            flushQueued = false;
            return;
        }
        int level = featureLevel.getAsInt();
        stored.machine().countsTakes(level >= TAKES_LEVEL);
        // The next leader would have all reserved messages confirmed one by one.
        stored.machine().reservesWidely(level >= FeatureLevel.HANDLERS && !log.isHandingOver());
        stored.machine().wallAhead(clock.wallAheadMs());
        performer.handOut();
        // Inputs up to here are part of this flush; later ones may queue the next.
        flushQueued = false;
        if (!leading) {
            return; // the machine has failed
        }
        if (entries.write()) {
            pending.gate(log.endOffset());
        }
        boolean _ = pending.committed(log.committedEnd());
        deadline.set(stored.machine().nextDeadlineMs());
    }

    /** Appends the entries that were held back. */
    void appendAll() {
        entries.appendAll();
    }

    /** Has the progress that was held back written at the end of this turn. */
    void stopHolding() {
        entries.need(Urgency.AWAITED);
        queueFlush();
    }

    private void due() {
        stored.machine().wallAhead(clock.wallAheadMs());
        step(new ConsumerInput.TimePassed());
        queueFlush();
    }

    /** The log is committed up to here: performs the effects that waited for it. */
    void committed(long end) {
        if (pending.committed(end)) {
            queueFlush(); // pushes have made room for the next portion of credit
        }
    }

    /** An older replica would make all messages of a returned run due at once. */
    boolean allowsRuns() {
        return featureLevel.getAsInt() >= FeatureLevel.TEAMS;
    }
}
