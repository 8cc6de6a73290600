package io.hadron.core.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a pipeline treats the events of its input, beyond triggers and waits.
 *
 * @param cancelOn patterns of the types that cancel the instances of their key, with compensation
 * @param earlyEvents how long an awaited event is kept for a trigger that follows it; null = it is
 *     not kept
 * @param dedupe how long the id of a trigger is remembered; zero = not at all; null = {@link
 *     #DEFAULT_DEDUPE}
 */
public record EventRules(
        List<String> cancelOn, @Nullable Duration earlyEvents, @Nullable Duration dedupe) {
    public static final EventRules NONE = new EventRules(List.of(), null, null);
    public static final Duration DEFAULT_DEDUPE = Duration.ofHours(24);

    public EventRules {
        cancelOn = List.copyOf(cancelOn);
        earlyEvents = earlyEvents == null ? null : checkTime(earlyEvents);
        dedupe = dedupe == null ? null : checkDedupe(dedupe);
    }

    /** Like {@link #checkTime}, but takes zero. */
    public static Duration checkDedupe(Duration time) {
        return time.isZero() ? time : checkTime(time);
    }

    /** Returns the time in whole milliseconds, or throws IllegalArgumentException. */
    public static Duration checkTime(Duration time) {
        if (time.compareTo(StageSpec.MIN_TIMEOUT) < 0
                || time.compareTo(StageSpec.Await.LONGEST) > 0) {
            throw new IllegalArgumentException("must be 100ms to 3650d");
        }
        return time.truncatedTo(ChronoUnit.MILLIS);
    }

    public Duration dedupeOrDefault() {
        return Objects.requireNonNullElse(dedupe, DEFAULT_DEDUPE);
    }
}
