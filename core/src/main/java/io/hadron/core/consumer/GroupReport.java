package io.hadron.core.consumer;

import io.hadron.core.consumer.model.BlockedLane;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.consumer.model.MemberStatus;
import io.hadron.core.consumer.model.OffsetFate;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.ScreenedRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds status reports about a group without changing it. */
public final class GroupReport {

    /** The heap for a message in the lane of its key, the largest form of a waiting message. */
    public static final int MESSAGE_BYTES = 220;

    private final GroupState group;
    private final @Nullable GroupLeader leader;

    GroupReport(GroupState group, @Nullable GroupLeader leader) {
        this.group = group;
        this.leader = leader;
    }

    /** Estimates the heap for the messages that wait, with their part of a snapshot. */
    public long heapBytes() {
        HeldBack held = group.heldBack();
        return (long) MESSAGE_BYTES * held.lanes().size()
                + group.waiting().heapBytes()
                + held.delayed().heapBytes()
                + held.postponed().heapBytes();
    }

    /**
     * Tells whether messages are in flight, locked, in open transactions, or on their way to the
     * dead letters.
     */
    public boolean needsLeader() {
        return group.inFlightCount() > 0
                || group.waiting().parkedCount() > 0
                || group.letters().count() > 0;
    }

    /** Returns the status, given the committed end of the partition. */
    public GroupStatus status(long committedEnd) {
        TreeMap<Long, Long> held = new TreeMap<>();
        group.inFlight()
                .forEach(d ->
                        held.merge(
                                d.member(),
                                d.liveCount() - group.locks().countOf(d.number()),
                                Long::sum));
        List<MemberStatus> members = new ArrayList<>();
        if (leader != null) {
            for (long member : leader.members()) {
                members.add(
                        new MemberStatus(
                                member, leader.creditOf(member), held.getOrDefault(member, 0L)));
            }
        }
        return new GroupStatus(
                group.id(),
                group.epoch(),
                group.paused(),
                progress(committedEnd),
                group.tally().counters(),
                members);
    }

    private GroupStatus.Progress progress(long committedEnd) {
        long letters = 0;
        for (DeadLetterRun run : group.letters().runs()) {
            letters += run.epoch() == group.epoch() ? run.count() : 0;
        }
        long outstanding = group.inFlightCount() + group.waiting().count() + letters;
        return new GroupStatus.Progress(
                group.head(),
                outstanding,
                group.inFlightCount() - group.locks().count(),
                group.waiting().count()
                        - group.waiting().parkedCount()
                        - group.waiting().behindCount(),
                letters,
                oldestOutstanding(),
                Math.max(0, committedEnd - group.head()) + outstanding,
                group.waiting().parkedCount(),
                group.locks().count());
    }

    /** The tombstones that were removed before the group had finished them, since its last seek. */
    public long missedTombstones() {
        return group.tally().get(GroupTally.Count.MISSED_TOMBSTONES);
    }

    /** Tells whether the group's limit or the order of keys holds further messages back. */
    public boolean awaitsAcks() {
        return group.inFlightCount() >= group.settings().maxInFlight() || behindCount() > 0;
    }

    public long head() {
        return group.head();
    }

    /** The number of delayed messages below the head. They are not outstanding. */
    public long delayedCount() {
        return group.heldBack().delayed().count();
    }

    /** Returns delayed messages below the head, from an offset on. */
    public List<ScreenedRecord> delayed(long from, int limit) {
        return Delays.list(group, from, limit);
    }

    /**
     * The messages below an offset that the group has reached and not finished.
     *
     * @param unfinished in flight or waiting
     * @param undecided records of open transactions
     */
    public record Before(long unfinished, long undecided, long delayed) {}

    /** Counts the messages that a seek or a trim to this offset concerns. */
    public Before before(long offset) {
        OffsetRanges range = OffsetRanges.of(0, Math.max(1, offset)).below(offset);
        long undecided = group.waiting().parkedIn(range).count();
        long[] unfinished = {group.waiting().select(range, _ -> true).count() - undecided};
        group.inFlight().forEach(delivery -> unfinished[0] += delivery.liveIn(0, offset));
        return new Before(
                unfinished[0],
                undecided,
                group.heldBack().delayed().select(range, _ -> true).count());
    }

    /** The number of messages whose ack is part of an open transaction. */
    public long lockedCount() {
        return group.locks().count();
    }

    /** Returns the next offset whose delay the group may not know. */
    public long nextUnscreened(long from) {
        OffsetRanges below = group.heldBack().unscreened(from, Long.MAX_VALUE);
        return below.isEmpty() ? Math.max(from, group.head()) : below.first();
    }

    /** True if the message is unfinished, and only its record tells if it is delayed. */
    public boolean isUnscreened(long offset) {
        return group.heldBack().isUnscreened(offset, group.head());
    }

    /** Grows with each seek. */
    public long epoch() {
        return group.epoch();
    }

    /** Tells whether a handler has postponed an unfinished message. */
    public boolean isPostponed(long offset) {
        return !group.heldBack()
                .postponed()
                .select(OffsetRanges.single(offset), _ -> true)
                .isEmpty();
    }

    /** True if the group knows the message as delayed. */
    public boolean isDelayed(long offset) {
        return group.heldBack().isDelayed(offset);
    }

    /** Whether a message ahead of the head was cancelled. */
    public boolean isCancelled(long offset) {
        return group.heldBack().cancelled().contains(offset);
    }

    /** The number of outstanding messages that wait for an earlier one of their key. */
    public long behindCount() {
        return group.waiting().behindCount();
    }

    /** Returns the lanes that wait for the oldest messages. */
    public List<BlockedLane> blockedLanes(int limit) {
        return group.heldBack().lanes().blocked(limit);
    }

    /**
     * Returns the first offset whose record the group still needs. Delayed messages and the dead
     * letters from before a seek are not outstanding, but they are read again too.
     */
    public long neededFrom() {
        long first = oldestOutstanding();
        for (DeadLetterRun run : group.letters().runs()) {
            first = Math.min(first, run.offsets().from());
        }
        WaitingRuns delayed = group.heldBack().delayed();
        return delayed.isEmpty() ? first : Math.min(first, delayed.first());
    }

    /** The messages that were deleted before the group had finished them. */
    public long trimmedCount() {
        return group.tally().get(GroupTally.Count.TRIMMED);
    }

    long oldestOutstanding() {
        long[] oldest = {group.waiting().isEmpty() ? group.head() : group.waiting().first()};
        group.inFlight().forEach(d -> oldest[0] = Math.min(oldest[0], d.firstLive()));
        for (DeadLetterRun run : group.letters().runs()) {
            if (run.epoch() == group.epoch()) {
                oldest[0] = Math.min(oldest[0], run.offsets().from());
            }
        }
        return oldest[0];
    }

    OffsetFate explain(long offset, long firstOffset) {
        OffsetFate letter = deadLettering(offset);
        if (letter != null) {
            return letter;
        }
        if (offset < firstOffset) {
            return new OffsetFate.BelowFirstOffset(firstOffset);
        }
        if (offset >= group.head() && !isCancelled(offset)) {
            return new OffsetFate.AheadOfHead(group.head(), group.paused());
        }
        List<LockTable.Lock> locks = group.locks().overlapping(offset, offset + 1);
        if (!locks.isEmpty()) {
            return new OffsetFate.LockedBy(locks.getFirst().transaction());
        }
        OffsetFate[] found = {new OffsetFate.Finished()};
        group.inFlight()
                .forEach(d -> {
                    if (d.isLive(offset)) {
                        found[0] =
                                new OffsetFate.InFlight(
                                        d.member(), d.number(), d.attempt(offset), d.sinceMs());
                    }
                });
        group.waiting()
                .visit(
                        offset,
                        offset + 1,
                        (from, to, attempts, notBeforeMs) ->
                                found[0] = waiting(offset, attempts, notBeforeMs));
        group.heldBack()
                .delayed()
                .visit(
                        offset,
                        offset + 1,
                        (from, to, attempts, dueMs) -> found[0] = new OffsetFate.Delayed(dueMs));
        return found[0];
    }

    private OffsetFate waiting(long offset, int attempts, long notBeforeMs) {
        if (notBeforeMs == WaitingRuns.PARKED) {
            return new OffsetFate.Undecided();
        }
        KeyLanes.Place place = group.heldBack().lanes().placeOf(offset);
        return place != null && !place.isFirst()
                ? new OffsetFate.BehindKey(place.firstOffset(), place.sinceMs())
                : new OffsetFate.Waiting(
                        attempts,
                        notBeforeMs == WaitingRuns.UNPARKED ? 0 : notBeforeMs,
                        group.paused());
    }

    private @Nullable OffsetFate deadLettering(long offset) {
        for (DeadLetterRun run : group.letters().runs()) {
            boolean inside = offset >= run.offsets().from() && offset < run.offsets().to();
            if (inside && run.epoch() == group.epoch()) {
                return new OffsetFate.DeadLettering(
                        run.idOf(offset), run.offsets().attempt(), run.cause());
            }
        }
        return null;
    }
}
