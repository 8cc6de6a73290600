package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.ConsumerOutcome;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.ScreenedRecord;
import java.util.ArrayList;
import java.util.List;

/** Decides on the end of delays. All times are those of the wall clock. */
final class Delays {
    /** Delays end on multiples of this time, so that many share an entry. */
    private static final long STEP_MS = 20;

    private static final long LONGEST_SLEEP_MS = 3_600_000;
    private static final int MAX_PER_STEP = 16_384;

    private Delays() {}

    static void release(Turn turn, GroupState group, long wallMs) {
        OffsetRanges due = group.heldBack().delayed().due(wallMs, MAX_PER_STEP, MAX_PER_STEP);
        if (!due.isEmpty()) {
            turn.decide(new ConsumerEntry.DelaysEnded(group.id(), due));
        }
    }

    /**
     * Returns the time of the next {@link #release}, which may be in the past, or {@link
     * Long#MAX_VALUE}.
     */
    static long nextMs(GroupState group, long wallMs) {
        WaitingRuns delayed = group.heldBack().delayed();
        if (delayed.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long dueMs =
                Math.min(
                        delayed.nextDueAfter(0),
                        (wallMs / LONGEST_SLEEP_MS + 1) * LONGEST_SLEEP_MS);
        return Math.ceilDiv(dueMs, STEP_MS) * STEP_MS;
    }

    static ConsumerOutcome cancel(Turn turn, ConsumerInput.CancelDelayed input) {
        GroupState group = turn.state().group(input.group());
        if (group == null) {
            return new ConsumerOutcome.UnknownGroup(input.group());
        }
        HeldBack held = group.heldBack();
        long offset = input.offset();
        if (input.dueMs() > 0 && offset < group.head() && held.isUnscreened(offset, group.head())) {
            turn.decide(
                    new ConsumerEntry.Screened(
                            group.id(),
                            turn.nowMs(),
                            ConsumerEntry.Delivered.REDELIVERY,
                            false,
                            List.of(
                                    new ScreenedRecord(
                                            offset, ScreenedRecord.NO_LANE, input.dueMs()))));
        }
        if (offset < group.head() ? !held.isDelayed(offset) : held.cancelled().contains(offset)) {
            return new ConsumerOutcome.NotDelayed(offset);
        }
        if (offset >= group.head()
                && held.cancelled().size() >= ConsumerLimits.MAX_CANCELLED_AHEAD) {
            return new ConsumerOutcome.LimitExceeded(
                    "cancelled messages that the group has not reached",
                    ConsumerLimits.MAX_CANCELLED_AHEAD);
        }
        turn.decide(new ConsumerEntry.DelayCancelled(group.id(), offset));
        return ConsumerOutcome.DONE;
    }

    /** Returns the delayed messages that the head has passed, from an offset on. */
    static List<ScreenedRecord> list(GroupState group, long from, int limit) {
        List<ScreenedRecord> found = new ArrayList<>();
        group.heldBack()
                .delayed()
                .visit(
                        from,
                        Long.MAX_VALUE,
                        (first, end, attempts, dueMs) -> {
                            for (long offset = first;
                                    offset < end && found.size() < limit;
                                    offset++) {
                                found.add(
                                        new ScreenedRecord(offset, ScreenedRecord.NO_LANE, dueMs));
                            }
                        });
        return found;
    }
}
