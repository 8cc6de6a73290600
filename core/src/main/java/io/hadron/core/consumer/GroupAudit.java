package io.hadron.core.consumer;

import io.hadron.core.consumer.model.DeadLetterId;
import io.hadron.core.machine.Invariant;
import java.util.Map;
import java.util.TreeMap;

/** Checks the whole state of a group. Slow, for tests. */
final class GroupAudit {

    private final GroupState group;

    /** All outstanding ranges: the key is the first offset, the value the end. */
    private final TreeMap<Long, Long> seen = new TreeMap<>();

    private long flying;
    private long waiting;
    private long letters;

    private GroupAudit(GroupState group) {
        this.group = group;
    }

    /**
     * Checks that each offset below the head is outstanding in at most one place, that no offset
     * above the head is outstanding, and that all counts are right.
     */
    static void check(GroupState group, long firstOffset) {
        new GroupAudit(group).check(firstOffset);
    }

    private void check(long firstOffset) {
        Invariant.check(
                group.head() >= firstOffset,
                "head %d is below the first offset %d",
                group.head(),
                firstOffset);
        group.inFlight().forEach(this::checkDelivery);
        group.waiting()
                .visit((from, to, attempts, notBeforeMs) -> {
                    Invariant.check(attempts >= 0, "negative attempts at offset %d", from);
                    claim(from, to, firstOffset);
                    waiting += to - from;
                });
        Invariant.check(
                flying == group.inFlightCount(),
                "%d messages are in flight, but the count is %d",
                flying,
                group.inFlightCount());
        Invariant.check(
                waiting == group.waiting().count(),
                "%d messages wait, but the count is %d",
                waiting,
                group.waiting().count());
        checkLetters();
        group.heldBack()
                .delayed()
                .visit((from, to, attempts, dueMs) -> claim(from, to, firstOffset));
        checkLanes();
        group.heldBack()
                .postponed()
                .visit((from, to, _, _) -> {
                    Map.Entry<Long, Long> range = seen.floorEntry(from);
                    Invariant.check(
                            range != null && range.getValue() > from,
                            "finished offset %d is postponed",
                            from);
                });
        for (LockTable.Lock lock : group.locks().all()) {
            Invariant.check(
                    group.inFlight().require(lock.number()).holds(lock.offsets()),
                    "%s is not in flight",
                    lock);
        }
    }

    private void checkLanes() {
        long[] behind = {0};
        group.heldBack()
                .lanes()
                .forEach(place -> {
                    long offset = place.offset();
                    Map.Entry<Long, Long> range = seen.floorEntry(offset);
                    Invariant.check(
                            range != null && range.getValue() > offset,
                            "finished offset %d holds its key",
                            offset);
                    long[] time = {0};
                    group.waiting()
                            .visit(
                                    offset,
                                    offset + 1,
                                    (from, to, attempts, notBeforeMs) -> time[0] = notBeforeMs);
                    Invariant.check(
                            place.isFirst()
                                    ? time[0] != WaitingRuns.BEHIND
                                    : time[0] >= WaitingRuns.BEHIND || isInRun(offset),
                            "offset %d does not keep its place in its lane",
                            offset);
                    behind[0] += time[0] == WaitingRuns.BEHIND ? 1 : 0;
                });
        Invariant.check(
                behind[0] == group.waiting().behindCount(),
                "messages without a lane wait for their key");
    }

    /** Only a run puts a message in flight that is not the first of its lane. */
    private boolean isInRun(long offset) {
        boolean[] found = {false};
        group.inFlight().forEach(delivery -> found[0] |= delivery.isLive(offset));
        return found[0] && group.heldBack().lanes().runs().wereUsed();
    }

    private void checkDelivery(Delivery delivery) {
        Invariant.check(
                delivery.liveCount() > 0,
                "delivery %d is finished but still in the table",
                delivery.number());
        Invariant.check(
                delivery.number() < group.nextNumber(),
                "delivery %d has a number that was not assigned yet",
                delivery.number());
        delivery.visitLive((from, to, attempt, none) -> {
            claim(from, to, 0);
            flying += to - from;
        });
    }

    private void checkLetters() {
        DeadLetterId last = null;
        for (DeadLetterRun run : group.letters().runs()) {
            Invariant.check(
                    last == null || last.compareTo(run.first()) < 0,
                    "dead letters are out of order at %s",
                    run);
            Invariant.check(
                    run.last().compareTo(group.letters().next()) < 0,
                    "dead letters with ids that were not assigned yet: %s",
                    run);
            if (run.epoch() == group.epoch()) {
                claim(run.offsets().from(), run.offsets().to(), 0);
            }
            last = run.last();
            letters += run.count();
        }
        Invariant.check(
                letters == group.letters().count(),
                "%d dead letters are queued, but the count is %d",
                letters,
                group.letters().count());
    }

    private void claim(long from, long to, long least) {
        Invariant.check(
                from >= least && to <= group.head(),
                "outstanding offsets from %d to %d are not below the head",
                from,
                to);
        Map.Entry<Long, Long> before = seen.lowerEntry(to);
        Invariant.check(
                before == null || before.getValue() <= from,
                "offsets from %d to %d are outstanding twice",
                from,
                to);
        seen.put(from, to);
    }
}
