package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerLimits;

/**
 * Lets a leader push a group's messages before their deliveries are logged. The log says ahead of
 * time which offsets may have been pushed, and the next leader has their takes confirmed. So no
 * message gets more than one attempt that is not counted.
 *
 * <p>The reservation is renewed when half of it is used, and its width follows the group's rate.
 * This object ends with the term.
 */
final class PushReservation {
    /** Renewals closer than this double the width, so that each has time for its commit. */
    private static final long SHORTEST_MS = 50;

    /** Renewals further apart than this halve the width. */
    private static final long LONGEST_MS = 400;

    /** An earlier leader may have pushed the offsets below this one. */
    private long uncertainTo;

    /** The committed log reserves the offsets below this one, and so does each longer log. */
    private long committedTo;

    /** The end of the last renewal, committed or not. */
    private long renewedTo;

    private long renewedMs;
    private long width = ConsumerLimits.LEAST_RESERVED;

    /** Counts the times that offsets were given up. A renewal from before counts for nothing. */
    private long generation;

    /**
     * @param group a state that is committed before any member gets a message
     * @param recordsEnd the end of the records that an earlier leader can have pushed
     */
    PushReservation(GroupState group, long recordsEnd) {
        committedTo = group.reservedTo();
        renewedTo = committedTo;
        uncertainTo = Math.min(recordsEnd, committedTo);
    }

    /** True if an earlier leader may have pushed the offset without a committed entry. */
    boolean isUncertain(long offset) {
        return offset < uncertainTo;
    }

    /** True if the offsets below {@code end} may be pushed before the commit of their delivery. */
    boolean covers(long end) {
        return end <= committedTo;
    }

    /**
     * Adjusts the reservation after a delivery.
     *
     * @param most the widest reservation that is allowed now
     */
    void renew(Turn turn, GroupState group, int most) {
        long head = group.head();
        long limit = Math.max(head + most, uncertainTo);
        if (group.reservedTo() > limit) {
            turn.decide(new ConsumerEntry.Reserved(group.id(), limit));
            giveUpFrom(limit);
        }
        if (renewedTo - head >= Math.min(width, most) / 2) {
            return;
        }
        long sinceMs = turn.nowMs() - renewedMs;
        if (sinceMs < SHORTEST_MS || head > committedTo) {
            width *= 2;
        } else if (sinceMs > LONGEST_MS) {
            width /= 2;
        }
        width = Math.clamp(width, ConsumerLimits.LEAST_RESERVED, most);
        if (head + width > group.reservedTo()) {
            turn.decide(new ConsumerEntry.Reserved(group.id(), head + width));
        }
        renewedTo = group.reservedTo();
        renewedMs = turn.nowMs();
        turn.effect(new ConsumerEffect.ReservationRenewed(group.id(), generation, renewedTo));
    }

    void committed(ConsumerInput.ReservationCommitted renewal) {
        if (renewal.generation() == generation) {
            committedTo = Math.max(committedTo, renewal.end());
        }
    }

    /** The group has a new position, at which all attempts begin anew. */
    void moved() {
        uncertainTo = 0;
        giveUpFrom(0);
    }

    private void giveUpFrom(long offset) {
        committedTo = Math.min(committedTo, offset);
        renewedTo = committedTo;
        generation++;
    }
}
