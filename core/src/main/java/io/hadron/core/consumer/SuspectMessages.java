package io.hadron.core.consumer;

import io.hadron.core.consumer.model.OffsetRanges;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The messages with which members have died. Members that ask for it get one such message at a
 * time, so that only the guilty one uses up its attempts. Like the members, this ends with the
 * term.
 */
final class SuspectMessages {
    // These stand in for the times of a run.
    private static final long LOST_ONCE = 0;
    private static final long SUSPECT = 1;

    /** A suspect that hangs its handler keeps the others waiting no longer than this. */
    private static final long LONGEST_TURN_MS = 5 * 60_000;

    private record Turn(long delivery, long endMs) {}

    private final WaitingRuns lost = new WaitingRuns();

    /** The last delivery of a suspect, for each member that isolates them. */
    private final SortedMap<Long, Turn> isolating = new TreeMap<>();

    private long lastOffset = -1;

    void isolateAt(long member) {
        isolating.put(member, new Turn(0, 0));
    }

    void left(long member) {
        isolating.remove(member);
    }

    boolean isolates(long member) {
        return isolating.containsKey(member);
    }

    /**
     * Notes that the worker of taken messages is lost. A single loss is an ordinary crash, after
     * which all messages should return at once, unless their next attempt is the last.
     */
    void lost(GroupState group, long from, long to, int attempts) {
        OffsetRanges all = OffsetRanges.of(from, to);
        OffsetRanges guilty =
                group.settings().givesUpAfterFailure(attempts + 1)
                        ? all
                        : lost.select(all, _ -> true);
        lost.removeAny(from, to);
        if (!group.settings().exhausted(attempts)) {
            add(guilty, SUSPECT);
            add(all.minus(guilty), LOST_ONCE);
        }
    }

    /** An earlier leader may have lost workers with the messages that have one attempt left. */
    void assumeAtTermBegin(GroupState group) {
        group.waiting()
                .visit((from, to, attempts, _) -> {
                    if (attempts > 0
                            && group.settings().givesUpAfterFailure(attempts + 1)
                            && !group.settings().exhausted(attempts)) {
                        lost.add(from, to, 0, SUSPECT);
                    }
                });
    }

    private void add(OffsetRanges ranges, long kind) {
        for (int i = 0; i < ranges.size(); i++) {
            lost.add(ranges.from(i), ranges.to(i), 0, kind);
        }
    }

    /** Clears messages that a worker has survived. */
    void acquit(OffsetRanges ranges) {
        for (int i = 0; !lost.isEmpty() && i < ranges.size(); i++) {
            lost.removeAny(ranges.from(i), ranges.to(i));
        }
    }

    /** Forgets the messages that have ended without a verdict, as by retention or a transaction. */
    void forgetFinished(GroupState group) {
        if (!lost.isEmpty()) {
            lost.removeAny(0, new GroupReport(group, null).oldestOutstanding());
        }
    }

    void clear() {
        lost.clear();
    }

    /** Returns at least the number of suspects; 0 if no member isolates them. */
    long bound() {
        return isolating.isEmpty() ? 0 : lost.count();
    }

    OffsetRanges among(OffsetRanges ranges) {
        return lost.select(ranges, kind -> kind == SUSPECT);
    }

    boolean has(long offset) {
        return !lost.isEmpty() && !among(OffsetRanges.single(offset)).isEmpty();
    }

    /**
     * Returns a member that may get a suspect now; or -1, and sets the deadline for another look.
     */
    long freeMember(GroupState group, GroupLeader leader, long nowMs) {
        for (Map.Entry<Long, Turn> member : isolating.entrySet()) {
            Turn turn = member.getValue();
            if (turn.endMs > nowMs && group.inFlight().get(turn.delivery) != null) {
                leader.deadline(turn.endMs);
            } else if (leader.isReady(member.getKey())) {
                return member.getKey();
            }
        }
        return -1;
    }

    /** Goes round, so that the guilty message is not the first for each new worker. */
    long next(OffsetRanges due) {
        OffsetRanges later = due.minus(due.below(lastOffset + 1));
        return (later.isEmpty() ? due : later).first();
    }

    void delivered(long member, Delivery delivery, long nowMs) {
        lastOffset = delivery.first();
        isolating.put(member, new Turn(delivery.number(), nowMs + LONGEST_TURN_MS));
    }
}
