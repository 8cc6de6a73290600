package io.hadron.core.consumer;

import io.hadron.core.consumer.KeyLanes.Place;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.OnFailure;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Chooses the messages that begin or prolong the {@link KeyRuns} of one member. */
record RunPlanner(GroupState group, GroupLeader leader, long member) {

    /** The other reactions to a failure let later messages pass, which a run cannot follow. */
    boolean applies() {
        return group.settings().byKey() == OnFailure.HOLD && leader.takesRuns(member);
    }

    /** Returns the lowest offsets among the due messages and those that may follow in a run. */
    OffsetRanges widen(OffsetRanges due, long most) {
        if (!applies()) {
            return due;
        }
        Queue<Long> candidates = new PriorityQueue<>();
        for (KeyRuns.Run run : lanes().runs().openAt(member)) {
            if (candidates.size() >= most) {
                break;
            }
            if (isKept(run)) {
                offer(run.next(), candidates);
            }
        }
        for (int i = 0; i < due.size(); i++) {
            for (long offset = due.from(i); offset < due.to(i); offset++) {
                candidates.add(offset);
            }
        }
        OffsetRanges.Builder chosen = OffsetRanges.builder();
        int ranges = 0;
        for (long end = -1; !candidates.isEmpty() && chosen.count() < most; ) {
            long offset = candidates.remove();
            if (offset != end && ++ranges > ConsumerLimits.MAX_DELIVERY_RANGES) {
                break;
            }
            chosen.add(offset);
            end = offset + 1;
            Place place = lanes().placeOf(offset);
            if (place != null && !hasFailed(offset)) {
                offer(place.follower(), candidates);
            }
        }
        return chosen.build();
    }

    /**
     * Adds the records of the next delivery to their runs. Leaves out the records whose run has
     * ended since the plan was made.
     */
    OffsetRanges admit(OffsetRanges records) {
        if (!leader.takesRuns(member)) {
            return records;
        }
        OffsetRanges.Builder refused = OffsetRanges.builder();
        for (int i = 0; i < records.size(); i++) {
            for (Place place : lanes().within(records.from(i), records.to(i))) {
                if (!place.isFirst() && !(applies() && lanes().runs().isNext(place, member))) {
                    refused.add(place.offset());
                } else if (!hasFailed(place.offset())) {
                    lanes().runs().reach(place, member, group.nextNumber());
                }
            }
        }
        return records.minus(refused.build());
    }

    /** The client of a member that pulls may still give back a message that it has not taken. */
    private boolean isKept(KeyRuns.Run run) {
        return !leader.pulls(member)
                || group.inFlight()
                        .require(run.delivery())
                        .bufferedIn(OffsetRanges.single(run.last().offset()))
                        .isEmpty();
    }

    private void offer(@Nullable Place place, Queue<Long> candidates) {
        if (place != null && waits(place.offset(), time -> time == WaitingRuns.BEHIND)) {
            candidates.add(place.offset());
        }
    }

    /** A message comes alone after a nack, so that a failing key fills no member's window. */
    private boolean hasFailed(long offset) {
        return leader.suspects.has(offset)
                || waits(offset, time -> time > WaitingRuns.UNPARKED && time < WaitingRuns.BEHIND);
    }

    private boolean waits(long offset, LongPredicate time) {
        return !group.waiting().select(OffsetRanges.single(offset), time).isEmpty();
    }

    private KeyLanes lanes() {
        return group.heldBack().lanes();
    }
}
