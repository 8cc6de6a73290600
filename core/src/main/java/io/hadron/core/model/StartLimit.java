package io.hadron.core.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * The limit on the tasks of a stage, or the messages of a group, over all partitions.
 *
 * @param rate starts in the time {@code per}, evenly spread; 0 = any number
 * @param inFlight 0 = any number
 */
public record StartLimit(int rate, Duration per, int inFlight) {
    public static final int MOST = 1_000_000;
    public static final Duration SECOND = Duration.ofSeconds(1);
    public static final Duration LONGEST = Duration.ofDays(1);

    public StartLimit {
        Range.check("rate", rate, 0, MOST);
        Range.check("per", per.toMillis(), SECOND.toMillis(), LONGEST.toMillis());
        Range.check("inFlight", inFlight, 0, MOST);
        per = per.truncatedTo(ChronoUnit.MILLIS);
        if (rate == 0 && inFlight == 0) {
            throw new IllegalArgumentException("a limit needs 'rate', 'inFlight' or both");
        }
    }

    /** Returns the limit for people, such as "100 a second, 20 in flight". */
    public String text() {
        String starts =
                rate == 0
                        ? ""
                        : rate
                                + (per.equals(SECOND)
                                        ? " a second"
                                        : " in " + DurationText.format(per));
        return starts + (inFlight == 0 ? "" : (rate == 0 ? "" : ", ") + inFlight + " in flight");
    }
}
