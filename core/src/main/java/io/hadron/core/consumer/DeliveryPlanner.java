package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.HeadLimit;
import io.hadron.core.consumer.model.OffsetRanges;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Chooses the next messages to deliver from one group. */
final class DeliveryPlanner {

    private DeliveryPlanner() {}

    /**
     * Returns the next plan of a group, or null if there is nothing to deliver or no member with
     * credit.
     */
    static @Nullable DeliveryPlan plan(GroupState group, GroupLeader leader, PlanRequest request) {
        if (group.paused() || leader.openPlan() != null || !leader.hasCredit()) {
            return null;
        }
        leader.limited = request.limit().isLimited(group.id());
        Set<Long> busy = leader.limited ? membersWithUntaken(group) : Set.of();
        DeliveryPlan plan = choose(group, leader, request, busy);
        if (plan != null && leader.limited) {
            int permits = request.limit().reserve(group.id(), (int) plan.ranges().count());
            plan =
                    permits == 0
                            ? null
                            : new DeliveryPlan(
                                    plan.group(),
                                    plan.member(),
                                    plan.id(),
                                    plan.fresh(),
                                    plan.ranges()
                                            .lowest(permits, ConsumerLimits.MAX_DELIVERY_RANGES));
        }
        if (plan != null) {
            leader.openPlan(plan);
            leader.hadTurn(plan.member());
        }
        return plan;
    }

    /**
     * These get nothing further from a limited group, so that no message starts long after its
     * permit.
     */
    private static Set<Long> membersWithUntaken(GroupState group) {
        Set<Long> members = new TreeSet<>();
        group.inFlight()
                .forEach(delivery -> {
                    if (delivery.hasBuffered()) {
                        members.add(delivery.member());
                    }
                });
        return members;
    }

    private static @Nullable DeliveryPlan choose(
            GroupState group, GroupLeader leader, PlanRequest request, Set<Long> busy) {
        long held = group.inFlightCount() - group.locks().count();
        long room = Math.min(request.maxRecords(), group.settings().maxInFlight() - held);
        if (room <= 0 || (group.settings().strictOrder() && blocked(group, request.nowMs()))) {
            return null;
        }
        long member = leader.nextWithCredit(busy);
        if (member < 0) {
            return null;
        }
        long most = Math.min(room, leader.creditOf(member));
        OffsetRanges due =
                group.waiting().due(request.nowMs(), most, ConsumerLimits.MAX_DELIVERY_RANGES);
        if (!due.isEmpty() && group.settings().byKey() == null && !group.settings().strictOrder()) {
            long readable = request.limit().readableFrom(group.id());
            due = due.first() < readable ? due.minus(due.below(readable)) : due;
        }
        if (leader.suspects.bound() > 0
                && leader.suspects.isolates(member)
                && !group.settings().strictOrder()
                && !due.isEmpty()) {
            long wide = most + leader.suspects.bound();
            OffsetRanges all =
                    group.waiting()
                            .due(request.nowMs(), wide, (int) Math.min(wide, Integer.MAX_VALUE));
            all = all.minus(all.below(due.first()));
            OffsetRanges suspects = leader.suspects.among(all);
            long free =
                    suspects.isEmpty()
                            ? -1
                            : leader.suspects.freeMember(group, leader, request.nowMs());
            if (free >= 0) {
                return new DeliveryPlan(
                        group.id(),
                        free,
                        request.id(),
                        false,
                        OffsetRanges.single(leader.suspects.next(suspects)));
            }
            due = all.minus(suspects).lowest(most, ConsumerLimits.MAX_DELIVERY_RANGES);
        }
        if (!due.isEmpty()) {
            OffsetRanges chosen =
                    retriesAlone(
                            group,
                            leader.suspects.bound() > 0
                                    ? due
                                    : Promotions.avoid(group, leader, due, request.nowMs()));
            OffsetRanges wider = new RunPlanner(group, leader, member).widen(chosen, most);
            return new DeliveryPlan(group.id(), member, request.id(), false, wider);
        }
        for (long holder : group.heldBack().lanes().runs().membersWithOpenRuns()) {
            OffsetRanges followers =
                    new RunPlanner(group, leader, holder)
                            .widen(due, Math.min(room, leader.creditOf(holder)));
            if (!followers.isEmpty() && !busy.contains(holder)) {
                return new DeliveryPlan(group.id(), holder, request.id(), false, followers);
            }
        }
        long end = Math.min(request.committedEnd(), request.limit().of(group.id(), group.head()));
        long fresh = Math.min(most, freshRoom(group, end));
        if (fresh <= 0) {
            return null;
        }
        OffsetRanges ranges = OffsetRanges.of(group.head(), group.head() + fresh);
        return new DeliveryPlan(group.id(), member, request.id(), true, ranges);
    }

    /**
     * Whether strict order prevents a delivery. The group then delivers only its lowest unfinished
     * message, and only when that message is due.
     */
    private static boolean blocked(GroupState group, long nowMs) {
        return group.inFlightCount() > 0
                || group.letters().hasEpoch(group.epoch())
                || (!group.waiting().isEmpty() && !group.waiting().firstIsDue(nowMs));
    }

    /**
     * A delivery with a retry makes the client confirm all its takes, so a failing key would slow
     * down other keys.
     */
    private static OffsetRanges retriesAlone(GroupState group, OffsetRanges due) {
        if (group.settings().byKey() == null) {
            return due;
        }
        OffsetRanges retries = group.waiting().select(due, time -> time != WaitingRuns.UNPARKED);
        return retries.isEmpty() ? due : retries;
    }

    private static long freshRoom(GroupState group, long committedEnd) {
        return Math.min(
                committedEnd - group.head(),
                group.settings().maxOutstanding() - group.unfinished());
    }

    /** The inputs of a plan apart from the group. */
    record PlanRequest(long id, int maxRecords, long committedEnd, HeadLimit limit, long nowMs) {}
}
