package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.ConsumerStep;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.GroupProgress;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.consumer.model.HeadLimit;
import io.hadron.core.consumer.model.OffsetFate;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.ScreenedBatches;
import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.ObjectId;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The consumer controller of one stream partition, with all groups that consume it. Not
 * thread-safe: one thread writes and reads.
 *
 * <p><b>Life cycle.</b> Call {@link #create} or {@link #restore}, then {@link #replay} for every
 * later record of the log, then {@link #lead} once. After that, call {@link #step}, {@link #plan}
 * and {@link #deliver}. A driver that loses its term or fails to append discards the machine and
 * builds a new one.
 *
 * <p><b>Persist, then send.</b> The state includes entries that are not committed yet, so effects
 * must wait for the commit; see {@link ConsumerStep}.
 *
 * <p><b>Time.</b> {@code nowMs} is in milliseconds since 1970. It must come from a clock that does
 * not jump within a term: the cluster's time at its start plus the monotonic time since. The
 * machine's own time never goes back, not even behind the last time in its log. Back-offs can
 * therefore only become shorter if a new leader's clock is ahead of the old leader's. The delays of
 * publishers follow the wall clock: see {@link #wallAhead}.
 */
public final class ConsumerMachine {

    private final ConsumerState state;
    private @Nullable ConsumerLeader leader;
    private boolean countsTakes;
    private boolean compacted;
    private int mostReserved = ConsumerLimits.LEAST_RESERVED;
    private long entriesSinceSnapshot;
    private long bytesSinceSnapshot;

    private ConsumerMachine(ConsumerState state) {
        this.state = state;
    }

    /** Creates a machine without any groups. */
    public static ConsumerMachine create() {
        return new ConsumerMachine(new ConsumerState());
    }

    /**
     * Creates a machine from a {@link #snapshot}.
     *
     * @throws MalformedConsumerDataException if this version cannot read the snapshot
     */
    public static ConsumerMachine restore(ByteBuffer snapshot) {
        return new ConsumerMachine(SnapshotCodec.decode(snapshot));
    }

    /**
     * Applies one log record that {@link #encode} has written. Only allowed before {@link #lead}.
     *
     * @throws MalformedConsumerDataException if this version cannot read the record
     */
    public void replay(ByteBuffer logRecord) {
        Invariant.check(leader == null, "replay() called after lead()");
        List<ConsumerEntry> entries = ConsumerEntryCodec.decode(logRecord);
        entries.forEach(state::apply);
        count(entries, logRecord.remaining());
    }

    /**
     * Starts to lead. Messages in flight from the previous term are due for redelivery, or given up
     * if they have no attempts left. Unfinished copies of dead letters are requested again. Members
     * must join again.
     *
     * <p>The driver must then compare {@link #groups} with the defined groups, and configure or
     * delete the groups that differ.
     *
     * @param term the new term; at least as high as any term in the log
     * @param firstOffset the first offset that the partition still has
     * @param committedEnd the offset after the partition's last committed record. It must lie above
     *     all delivered offsets, so the partition's own term must already be established
     * @throws io.hadron.core.machine.InvariantViolation if the partition ends below the head of a
     *     group
     */
    public ConsumerStep lead(long term, long firstOffset, long committedEnd, long nowMs) {
        Invariant.check(leader == null, "lead() called twice");
        Invariant.check(
                firstOffset <= committedEnd,
                "first offset %d is above the committed end %d",
                firstOffset,
                committedEnd);
        for (GroupState group : state.groups()) {
            // New records at delivered offsets would be taken for finished, so the machine must
            // stop.
            Invariant.check(
                    group.head() <= committedEnd,
                    "head %d is above the committed end %d: the partition has lost records",
                    group.head(),
                    committedEnd);
        }
        leader = new ConsumerLeader(state, committedEnd, nowMs);
        return leader.begin(term, firstOffset);
    }

    /**
     * Sets whether every replica understands the entries {@link ConsumerEntry.Buffered} and {@link
     * ConsumerEntry.SettledKind#TAKEN}. If not, each delivery counts as an attempt at once. May be
     * called at any time and affects later deliveries.
     */
    public void countsTakes(boolean understood) {
        countsTakes = understood;
    }

    /**
     * Sets whether a reservation may exceed {@link ConsumerLimits#LEAST_RESERVED}, which needs
     * feature level 19. If not, the next delivery gives the excess up.
     */
    public void reservesWidely(boolean allowed) {
        mostReserved = allowed ? ConsumerLimits.MOST_RESERVED : ConsumerLimits.LEAST_RESERVED;
    }

    /**
     * Sets whether the log has key compaction, or copied gaps. A first delivery may then reach
     * beyond its plan, with at most as many records as the plan has offsets.
     */
    public void compacted(boolean thinned) {
        compacted = thinned;
    }

    /**
     * Sets how often the machine's log has lost committed entries. Call it before {@link #lead}.
     */
    public void losses(int count) {
        state.losses = count;
    }

    /** Returns the last term in which the machine has led. */
    public long term() {
        return state.term();
    }

    /** Returns the offset after the last one of the partition that the state refers to. */
    public long knownEnd() {
        return state.groups().stream()
                .mapToLong(GroupState::knownEnd)
                .reduce(state.firstOffset(), Math::max);
    }

    /** Sets how far the wall clock is ahead of the driver's clock; negative if behind. */
    public void wallAhead(long aheadMs) {
        if (leader != null) {
            leader.clock().wallAhead(aheadMs);
        }
    }

    /** Converts a time of a report to the wall clock. */
    public long toWall(long machineMs) {
        return leader == null ? machineMs : leader.clock().toWall(machineMs);
    }

    /** Handles one input. */
    public ConsumerStep step(ConsumerInput input, long nowMs) {
        return leading().step(input, nowMs);
    }

    /**
     * Chooses the next messages to deliver. Messages due for redelivery come first, then new ones,
     * each in offset order. Groups, and members with credit, take turns. The driver calls this
     * after inputs and at {@link #nextDeadlineMs}, until it returns null.
     *
     * @return the plan, or null if there is no message to deliver or no member with credit
     * @param maxRecords maximum number of offsets in the plan
     */
    public @Nullable DeliveryPlan plan(int maxRecords, long nowMs) {
        return plan(maxRecords, HeadLimit.NONE, nowMs);
    }

    /** As {@link #plan(int, long)}, for a partition that may have open transactions. */
    public @Nullable DeliveryPlan plan(int maxRecords, HeadLimit limit, long nowMs) {
        return leading().plan(maxRecords, limit, nowMs);
    }

    /**
     * Delivers the records that were read for a plan. Offsets of the plan below {@code readTo} that
     * are not in {@code records} have no record for consumers and are finished. Offsets from {@code
     * readTo} on remain for a later plan. Nothing is delivered if the group or member is gone, or
     * if the group was paused or moved in the meantime.
     *
     * @param records the offsets of the records to deliver, all within the plan's ranges and below
     *     {@code readTo}
     * @param readTo the end of the offsets that the driver has read, exclusive; at most the end of
     *     the plan, unless the stream is {@link #compacted}
     */
    public ConsumerStep deliver(DeliveryPlan plan, OffsetRanges records, long readTo, long nowMs) {
        return leading()
                .deliver(
                        plan,
                        records,
                        readTo,
                        new HandOut.Rules(countsTakes, compacted, mostReserved),
                        nowMs);
    }

    /** Cancels a plan, for example after a failed read. Its offsets can be planned again. */
    public void abandon(DeliveryPlan plan) {
        if (leader != null) {
            leader.close(plan);
        }
    }

    /** Whether a group has a plan that waits for its records. */
    public boolean hasOpenPlan(ObjectId group) {
        GroupLeader led = leader == null ? null : leader.ofGroup(group);
        return led != null && led.openPlan() != null;
    }

    /** Returns the number of messages that the members of a group hold. */
    public int inFlight(ObjectId group) {
        GroupState known = state.group(group);
        return known == null ? 0 : (int) known.inFlightCount();
    }

    /** Whether a plan still waits for its records. A seek ends the plan of its group. */
    public boolean isOpen(DeliveryPlan plan) {
        GroupLeader group = leader == null ? null : leader.ofGroup(plan.group());
        return group != null && plan.equals(group.openPlan());
    }

    /**
     * Ends a plan whose offsets below {@code end} belong to an open transaction, and parks them.
     */
    public ConsumerStep park(DeliveryPlan plan, long end, long nowMs) {
        return leading().park(plan, end, nowMs);
    }

    /** Whether the driver must {@link #screen} the records of a plan even if none has a delay. */
    public boolean needsKeys(DeliveryPlan plan) {
        GroupState group = state.group(plan.group());
        return group != null && Screening.needsKeys(group, plan);
    }

    /**
     * Holds back the records of a plan that must wait for their key or their time. Later plans
     * deliver the others.
     *
     * @return null if the plan is still open, because all its records may be delivered
     */
    public @Nullable ConsumerStep screen(DeliveryPlan plan, ScreenedBatches read, long nowMs) {
        return leading().screen(plan, read, nowMs);
    }

    /**
     * Returns a view of a group for reports, or null if the group does not exist. It is valid until
     * the next change.
     */
    public @Nullable GroupReport report(ObjectId group) {
        GroupState found = state.group(group);
        return found == null
                ? null
                : new GroupReport(found, leader == null ? null : leader.ofGroup(group));
    }

    /**
     * Returns the progress of a group, with uncommitted entries; null if the group does not exist.
     */
    public @Nullable GroupProgress progress(ObjectId group) {
        GroupState found = state.group(group);
        return found == null ? null : Following.read(found);
    }

    /** Returns the offsets that a group has parked. */
    public OffsetRanges parked(ObjectId group) {
        GroupState found = state.group(group);
        return found == null
                ? OffsetRanges.empty()
                : found.waiting().parkedIn(OffsetRanges.of(0, Long.MAX_VALUE));
    }

    /** Returns the transactions that hold locks in a group. */
    public List<Long> lockers(ObjectId group) {
        GroupState found = state.group(group);
        return found == null ? List.of() : List.copyOf(found.locks().transactions());
    }

    /**
     * Returns when the driver must call {@link #step} with {@link ConsumerInput.TimePassed} and
     * then {@link #plan}, or {@link Long#MAX_VALUE} if there is no deadline.
     */
    public long nextDeadlineMs() {
        return leading().nextDeadlineMs();
    }

    /**
     * Encodes the entries of one or more steps as one log record, in order, and counts them for
     * {@link #bytesSinceSnapshot}.
     */
    public byte[] encode(List<ConsumerEntry> entries) {
        byte[] bytes = ConsumerEntryCodec.encode(entries);
        count(entries, bytes.length);
        return bytes;
    }

    /**
     * Returns the whole durable state after the last returned entry. The driver may store it once
     * that entry is committed, together with the entry's position in the log. Resets {@link
     * #bytesSinceSnapshot}.
     */
    public byte[] snapshot() {
        return snapshot(() -> {});
    }

    /** Takes a {@link #snapshot()}, and reports each full chunk of it. */
    public byte[] snapshot(Runnable onChunk) {
        byte[] bytes = SnapshotCodec.encode(state, onChunk);
        entriesSinceSnapshot = 0;
        bytesSinceSnapshot = 0;
        return bytes;
    }

    /**
     * For tests: returns the same bytes as {@link #snapshot}, without resetting {@link
     * #bytesSinceSnapshot}.
     */
    byte[] peekSnapshot() {
        return SnapshotCodec.encode(state, () -> {});
    }

    public long entriesSinceSnapshot() {
        return entriesSinceSnapshot;
    }

    public long bytesSinceSnapshot() {
        return bytesSinceSnapshot;
    }

    /** Returns the ids of all groups, ascending. */
    public List<ObjectId> groups() {
        return state.groups().stream().map(GroupState::id).toList();
    }

    /** Returns the sum of {@link GroupReport#heapBytes} over all groups. */
    public long heapBytes() {
        long bytes = 0;
        for (GroupState group : state.groups()) {
            bytes += new GroupReport(group, null).heapBytes();
        }
        return bytes;
    }

    /** Returns true if the group exists and is paused. */
    public boolean isPaused(ObjectId id) {
        GroupState group = state.group(id);
        return group != null && group.paused();
    }

    /** Returns the status of a group, or null if the group does not exist. */
    public @Nullable GroupStatus status(ObjectId group) {
        GroupReport found = report(group);
        return found == null ? null : found.status(leader == null ? 0 : leader.committedEnd());
    }

    /** Returns the state of an offset in a group, or null if the group does not exist. */
    public @Nullable OffsetFate explain(ObjectId group, long offset) {
        GroupReport found = report(group);
        return found == null ? null : found.explain(offset, state.firstOffset());
    }

    /** For tests: checks all invariants of the whole state, which is slow. */
    public void checkInvariants() {
        state.groups().forEach(group -> GroupAudit.check(group, state.firstOffset()));
    }

    private ConsumerLeader leading() {
        if (leader == null) {
            throw new IllegalStateException("the machine does not lead");
        }
        return leader;
    }

    private void count(List<ConsumerEntry> entries, long bytes) {
        entriesSinceSnapshot += entries.size();
        bytesSinceSnapshot += bytes;
    }
}
