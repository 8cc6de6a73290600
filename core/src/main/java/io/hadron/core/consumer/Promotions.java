package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.OffsetRanges;

/**
 * Keeps the order of a key when deliveries are pushed early. A message is promoted when the one
 * before it leaves their lane. Until that is committed, a fail-over may bring the earlier message
 * back, so the promoted one must not be pushed.
 */
final class Promotions {
    /** The number of promoted messages that a plan looks past. */
    private static final int LOOKAHEAD = 16;

    private Promotions() {}

    /** Returns whether the ranges have a message whose promotion may be uncommitted. */
    static boolean anyUncommitted(GroupState group, GroupLeader leader, OffsetRanges ranges) {
        return !uncommitted(group, leader, ranges).isEmpty();
    }

    /**
     * Replaces promoted messages by other due ones if there are any, so that the delivery need not
     * wait for the commit.
     */
    static OffsetRanges avoid(GroupState group, GroupLeader leader, OffsetRanges due, long nowMs) {
        if (group.settings().strictOrder() || !anyUncommitted(group, leader, due)) {
            return due;
        }
        OffsetRanges wider =
                group.waiting()
                        .due(nowMs, due.count() + LOOKAHEAD, ConsumerLimits.MAX_DELIVERY_RANGES);
        OffsetRanges others = wider.minus(uncommitted(group, leader, wider));
        return others.isEmpty()
                ? due
                : others.lowest(due.count(), ConsumerLimits.MAX_DELIVERY_RANGES);
    }

    /** Asks the driver to report the commit of the promotions so far. */
    static void announce(Turn turn, GroupState group, GroupLeader leader) {
        long promotions = group.heldBack().lanes().promotions();
        if (promotions > leader.committedPromotions()) {
            turn.effect(new ConsumerEffect.LanesMoved(group.id(), promotions));
        }
    }

    private static OffsetRanges uncommitted(
            GroupState group, GroupLeader leader, OffsetRanges ranges) {
        return group.heldBack().lanes().promotedAfter(leader.committedPromotions(), ranges);
    }
}
