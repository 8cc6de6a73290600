package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.OffsetRanges;

/**
 * Decides on records of open transactions: a group passes them, and delivers them after the commit.
 */
final class Parking {
    private Parking() {}

    /** Parks the offsets of a plan below {@code end}. */
    static void park(Turn turn, GroupState group, DeliveryPlan plan, long end) {
        OffsetRanges planned = plan.ranges().below(end);
        // Retention may have removed offsets since the plan was made.
        OffsetRanges left =
                !plan.fresh()
                        ? group.waiting().select(planned, _ -> true)
                        : plan.ranges().first() == group.head() ? planned : OffsetRanges.empty();
        if (!left.isEmpty()) {
            turn.decide(new ConsumerEntry.Parked(group.id(), left));
        }
    }

    static void decided(Turn turn, ConsumerInput.RecordsDecided input) {
        for (GroupState group : turn.state().groups()) {
            OffsetRanges parked = group.waiting().parkedIn(input.ranges());
            if (!parked.isEmpty()) {
                turn.decide(
                        input.visible()
                                ? new ConsumerEntry.Unparked(group.id(), parked)
                                : new ConsumerEntry.OffsetsSkipped(group.id(), parked));
            }
        }
    }
}
