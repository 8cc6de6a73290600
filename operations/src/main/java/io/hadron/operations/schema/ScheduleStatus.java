package io.hadron.operations.schema;

import io.hadron.core.schedule.Timetable;
import io.hadron.operations.Figures;
import io.hadron.operations.OneOf;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a schedule.
 *
 * @param state a following schedule is a copy in a mirror; an overdue one cannot append its event;
 *     one that is ahead waits for the clock to reach its last event or change
 * @param paused whether it is paused, also if the state is unknown
 * @param problem why it is overdue, ahead or unknown, or paused without an order; otherwise empty
 * @param next up to five next times
 * @param partition the partition of its events; null if it has just been deleted
 * @param leader the node that leads this partition; null if it has just been deleted
 * @param last the due time of its last event; null = none, or unknown
 * @param lastOffset the offset of its last event; null = none, or unknown
 * @param overdueSince the oldest due time without an event; null = not overdue
 * @param pausedSince the start of its pause; null = not paused
 * @param skipped the due times that passed without an event before its latest events, of the last
 *     seven days; null if it has just been deleted
 * @param skippedFrom the first of these times; null = none
 */
public record ScheduleStatus(
        @OneOf({"waiting", "paused", "following", "overdue", "ahead", "unknown"}) String state,
        boolean paused,
        String problem,
        List<Instant> next,
        @Nullable Long partition,
        @Nullable String leader,
        @Nullable Instant last,
        @Nullable Long lastOffset,
        @Nullable Instant overdueSince,
        @Nullable Instant pausedSince,
        @Nullable Long skipped,
        @Nullable Instant skippedFrom)
        implements ObjectRow.Status {
    public long skippedTimes() {
        return skipped == null ? 0 : skipped;
    }

    /** Returns the number of skipped times, for people. */
    public String skippedText() {
        return Figures.count(skippedTimes())
                + (skippedTimes() < Timetable.MOST_COUNTED ? "" : " or more");
    }
}
