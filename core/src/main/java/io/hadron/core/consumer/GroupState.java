package io.hadron.core.consumer;

import io.hadron.core.consumer.GroupTally.Count;
import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerEntry.Delivered;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.DeadLetterId;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.ScreenedRecord;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.ObjectId;

/**
 * The durable state of a group. It changes only by applying log entries. An offset below the head
 * is in exactly one place: in a live delivery, waiting for redelivery, delayed, in the dead-letter
 * queue, or finished.
 */
final class GroupState {

    private final ObjectId id;
    private long revision;
    private GroupSettings settings;
    private long epoch = 1;
    private long head;
    private long reserved;
    private boolean paused;
    private long nextNumber = 1;
    private final WaitingRuns waiting = new WaitingRuns();
    private final HeldBack heldBack = new HeldBack(waiting);
    private final DeadLetterQueue letters = new DeadLetterQueue();
    private final GroupTally tally = new GroupTally();
    private final MessagesInFlight inFlight = new MessagesInFlight(waiting, heldBack, tally);

    GroupState(ObjectId id, long revision, GroupSettings settings, long head) {
        Invariant.check(head >= 0, "invalid head %d", head);
        this.id = id;
        this.revision = revision;
        this.settings = settings;
        this.head = head;
    }

    ObjectId id() {
        return id;
    }

    long revision() {
        return revision;
    }

    GroupSettings settings() {
        return settings;
    }

    long epoch() {
        return epoch;
    }

    long head() {
        return head;
    }

    /** Returns the end of the offsets that a leader may have pushed without an entry. */
    long reservedTo() {
        return Math.max(reserved, head + ConsumerLimits.LEAST_RESERVED);
    }

    /** True if the reservation exceeds the one that needs no entry. */
    boolean hasReservation() {
        return reserved > head + ConsumerLimits.LEAST_RESERVED;
    }

    void reserved(long end) {
        reserved = end;
    }

    boolean paused() {
        return paused;
    }

    long nextNumber() {
        return nextNumber;
    }

    long inFlightCount() {
        return inFlight.count();
    }

    DeliveryTable inFlight() {
        return inFlight.deliveries();
    }

    WaitingRuns waiting() {
        return waiting;
    }

    HeldBack heldBack() {
        return heldBack;
    }

    DeadLetterQueue letters() {
        return letters;
    }

    GroupTally tally() {
        return tally;
    }

    LockTable locks() {
        return inFlight.locks();
    }

    /**
     * Returns the number of unfinished messages that {@code maxOutstanding} limits. Dead letters of
     * earlier epochs are included.
     */
    long unfinished() {
        return inFlight.count()
                + waiting.count()
                + letters.count()
                + Math.max(0, heldBack.delayed().count() - ConsumerLimits.FREE_DELAYED);
    }

    /** After a seek, dead letters and cancelled delays may lie above the head. */
    long knownEnd() {
        long end = Math.max(head, tally.get(Count.TOMBSTONES_TO));
        for (DeadLetterRun run : letters.runs()) {
            end = Math.max(end, run.offsets().to());
        }
        return heldBack.cancelled().isEmpty()
                ? end
                : Math.max(end, heldBack.cancelled().last() + 1);
    }

    void configured(long newRevision, GroupSettings newSettings) {
        Invariant.check(
                newRevision > revision,
                "revision %d is not above the current one, %d",
                newRevision,
                revision);
        revision = newRevision;
        if (settings.byKey() != null && newSettings.byKey() == null) {
            heldBack.dissolveLanes();
        }
        settings = newSettings;
    }

    /** Applies a delivery that counts as an attempt at once. */
    void delivered(Delivered entry) {
        delivered(entry, true);
    }

    /** Applies the delivery of a {@link ConsumerEntry.Buffered} entry. */
    void buffered(Delivered entry) {
        delivered(entry, false);
    }

    private void delivered(Delivered entry, boolean counted) {
        Invariant.check(
                entry.number() == nextNumber,
                "delivery has number %d instead of %d",
                entry.number(),
                nextNumber);
        Delivery delivery =
                new Delivery(entry.number(), entry.member(), entry.atMs(), entry.ranges(), counted);
        if (entry.fresh()) {
            takeFresh(entry, delivery);
        } else {
            entry.ranges().forEach(this::takeWaiting);
        }
        nextNumber++;
        inFlight.add(delivery);
        tally.add(Count.DELIVERED, delivery.liveCount());
    }

    private void takeFresh(Delivered entry, Delivery delivery) {
        long end = entry.ranges().getLast().to();
        Invariant.check(
                delivery.first() >= head,
                "first delivery at offset %d, below the head %d",
                delivery.first(),
                head);
        Invariant.check(
                end <= entry.headAfter(),
                "first delivery ends at %d, above the new head %d",
                end,
                entry.headAfter());
        for (AttemptRange range : entry.ranges()) {
            Invariant.check(
                    range.attempt() == 1,
                    "first delivery of offset %d does not have attempt 1",
                    range.from());
        }
        tally.add(Count.NO_RECORD, entry.headAfter() - head - delivery.liveCount());
        head = entry.headAfter();
    }

    private void takeWaiting(AttemptRange range) {
        OffsetRanges offsets = OffsetRanges.of(range.from(), range.to());
        tally.add(
                Count.REDELIVERED,
                range.attempt() > 1
                        ? range.count()
                        : waiting.select(offsets, HeldBack::wasHandedOut).count());
        waiting.visit(
                range.from(),
                range.to(),
                (from, to, attempts, notBeforeMs) ->
                        Invariant.check(
                                attempts + 1 == range.attempt(),
                                "redelivery of offset %d does not follow its last attempt, %d",
                                from,
                                attempts));
        waiting.remove(range.from(), range.to());
    }

    /** Applies one item of a {@link ConsumerEntry.Settled} entry. */
    void settled(ConsumerEntry.SettledItem item, long atMs) {
        inFlight.settled(item, settings);
        if (item.kind() == ConsumerEntry.SettledKind.POSTPONED) {
            heldBack.postpone(item.ranges(), atMs);
        }
    }

    /** Applies one item of a {@link ConsumerEntry.Returned} entry. */
    void returned(ConsumerEntry.ReturnedItem item, ConsumerEntry.ReturnCause cause) {
        inFlight.returned(item, cause, settings);
    }

    void deadLettering(ConsumerEntry.GivenUpMessages entry) {
        DeadLetterId id = entry.first();
        for (AttemptRange range : entry.ranges()) {
            waiting.visit(
                    range.from(),
                    range.to(),
                    (from, to, attempts, notBeforeMs) ->
                            Invariant.check(
                                    attempts == range.attempt(),
                                    "dead letter for offset %d does not match its attempts, %d",
                                    from,
                                    attempts));
            waiting.remove(range.from(), range.to());
            heldBack.leave(range.from(), range.to());
            letters.add(
                    new DeadLetterRun(
                            entry.target(), id, epoch, range, entry.cause(), entry.reason()));
            id = letters.next();
        }
    }

    void deadLetterFinished(ConsumerEntry.DeadLetterFinished entry) {
        long done = letters.finish(entry.through());
        Invariant.check(done > 0, "dead letters up to %s are already finished", entry.through());
        tally.add(entry.published() ? Count.DEAD_LETTERED : Count.DEAD_LETTER_DROPPED, done);
    }

    void skipped(OffsetRanges ranges) {
        for (int i = 0; i < ranges.size(); i++) {
            long from = ranges.from(i);
            long to = ranges.to(i);
            Invariant.check(
                    from <= head, "skipped range starts at %d, above the head %d", from, head);
            tally.add(Count.NO_RECORD, drop(from, to) + Math.max(0, to - head));
            head = Math.max(head, to);
        }
    }

    void replaced(OffsetRanges ranges) {
        for (int i = 0; i < ranges.size(); i++) {
            waiting.remove(ranges.from(i), ranges.to(i));
        }
        heldBack.leave(ranges);
        tally.add(Count.TRIMMED, ranges.count());
    }

    /** Returns those of the given offsets that a skip would finish. */
    OffsetRanges skippable(OffsetRanges ranges) {
        OffsetRanges.Builder found = OffsetRanges.builder();
        for (int i = 0; i < ranges.size(); i++) {
            long end = ranges.from(i) <= head ? Math.max(head, ranges.to(i)) : head;
            long below = Math.min(ranges.to(i), end);
            if (ranges.from(i) < below
                    && (ranges.to(i) > head || outstandingIn(ranges.from(i), below))) {
                found.add(ranges.from(i), below);
            }
        }
        return found.build();
    }

    private boolean outstandingIn(long from, long to) {
        boolean[] found = {false};
        waiting.visit(from, to, (a, b, attempts, notBeforeMs) -> found[0] = true);
        inFlight().forEach(delivery -> found[0] |= delivery.liveIn(from, to) > 0);
        return found[0];
    }

    /**
     * Finishes all offsets below the first offset.
     *
     * @return the number of offsets finished
     */
    long trimmed(long firstOffset) {
        long dropped = drop(0, firstOffset) + Math.max(0, firstOffset - head);
        head = Math.max(head, firstOffset);
        tally.add(Count.TRIMMED, dropped);
        return dropped;
    }

    void seeked(long newEpoch, long offset) {
        Invariant.check(
                newEpoch == epoch + 1, "epoch %d does not follow epoch %d", newEpoch, epoch);
        Tombstones.beforeSeek(this);
        epoch = newEpoch;
        head = offset;
        reserved = 0;
        inFlight.clear();
        waiting.clear();
        heldBack.clear();
    }

    void pauseChanged(boolean nowPaused) {
        Invariant.check(paused != nowPaused, "pause state is unchanged");
        paused = nowPaused;
    }

    void parked(OffsetRanges ranges) {
        if (ranges.first() < head) {
            waiting.park(ranges);
            return;
        }
        Invariant.check(
                ranges.first() == head && ranges.size() == 1,
                "parked offsets %s do not follow the head",
                ranges);
        waiting.add(head, ranges.end(), 0, WaitingRuns.PARKED);
        head = ranges.end();
    }

    void screened(ConsumerEntry.Screened entry) {
        if (!entry.fresh()) {
            entry.records().forEach(record -> heldBack.screened(record, entry.atMs()));
            return;
        }
        for (ScreenedRecord record : entry.records()) {
            Invariant.check(
                    record.offset() >= head && record.offset() < entry.headAfter(),
                    "screened offset %d is not new",
                    record.offset());
            heldBack.passed(record, entry.parked(), entry.atMs());
        }
        tally.add(Count.NO_RECORD, entry.headAfter() - head - entry.records().size());
        head = entry.headAfter();
    }

    void unmatched(ConsumerEntry.Unmatched entry) {
        OffsetRanges ranges = entry.waiting();
        for (int i = 0; i < ranges.size(); i++) {
            waiting.remove(ranges.from(i), ranges.to(i));
        }
        heldBack.leave(ranges);
        tally.add(Count.NO_RECORD, -entry.passed());
        tally.add(Count.UNMATCHED, ranges.count() + entry.passed());
    }

    void locked(ConsumerEntry.Locked entry) {
        inFlight.locked(entry);
    }

    void unlocked(ConsumerEntry.Unlocked entry) {
        inFlight.unlocked(entry, settings);
    }

    void termStarted() {
        inFlight.returnUnlocked();
        heldBack.lanes().runs().clear();
    }

    /** Restores the fields of a snapshot that the constructor does not set. */
    void restore(long savedEpoch, boolean savedPaused, long savedNextNumber) {
        epoch = savedEpoch;
        paused = savedPaused;
        nextNumber = savedNextNumber;
    }

    void restore(Delivery delivery) {
        Invariant.check(
                delivery.number() < nextNumber,
                "delivery %d has a number that was not assigned yet",
                delivery.number());
        inFlight.add(delivery);
        Invariant.check(
                inFlight.count() <= GroupSettings.COUNT_LIMIT,
                "%d messages in flight are too many",
                inFlight.count());
    }

    /** Finishes the offsets in {@code [from, to)} that are in flight or wait for redelivery. */
    private long drop(long from, long to) {
        return waiting.removeAny(from, to) + inFlight.drop(from, to) + heldBack.drop(from, to);
    }
}
