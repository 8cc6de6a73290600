package io.hadron.core.model;

/**
 * The facts that a schedule has taken over from the schedule that it copies.
 *
 * @param identity that of the first schedule of the line; empty if the schedule is no copy
 * @param settledMs no time up to this one is due any more
 * @param heldSinceMs when a restore or a forced promotion has paused the schedule; 0 = it has not,
 *     or an operator has ended that. Times stay due meanwhile, as during an outage
 */
public record ScheduleLineage(String identity, long settledMs, long heldSinceMs) {
    public static final ScheduleLineage NONE = new ScheduleLineage("", 0);

    /** A copied time lies before the year 10000, so that later times can be computed. */
    public static final long LATEST_MS = 253_402_300_799_999L;

    private static final int MAX_IDENTITY = 100;

    public ScheduleLineage {
        Range.check("identity", identity.length(), 0, MAX_IDENTITY);
        Range.check("settledMs", settledMs, 0, LATEST_MS);
    }

    public ScheduleLineage(String identity, long settledMs) {
        this(identity, settledMs, 0);
    }
}
