package io.hadron.worker.context;

import io.hadron.plugin.RetryAfter;
import java.time.Duration;

/**
 * The intervals of a worker. Only tests change them.
 *
 * @param poll between two reads of the documents
 * @param report between two reports
 * @param lease between two extensions of a lease; also the time that code has to obey an interrupt
 * @param spread from a take to the next subscription, in which other workers get their share
 * @param slotWait the longest time that a task waits here for a slot
 * @param firstRetry the delay after one failure
 * @param lastRetry the longest delay after failures
 * @param drain the time that work has to finish when the worker stops
 */
public record Timing(
        Duration poll,
        Duration report,
        Duration lease,
        Duration spread,
        Duration slotWait,
        Duration firstRetry,
        Duration lastRetry,
        Duration drain) {
    public static final Timing DEFAULT =
            new Timing(
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(2),
                    Duration.ofMillis(50),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(1),
                    Duration.ofMinutes(1),
                    Duration.ofSeconds(30));

    /** A wrong header of another system must not stop a task for years. */
    private static final Duration LONGEST_ASKED = Duration.ofDays(1);

    /** The delay after this many failures in a row. It doubles, and obeys a {@link RetryAfter}. */
    public Duration backoff(int failures, Throwable cause) {
        Duration own =
                least(firstRetry.multipliedBy(1L << Math.clamp(failures - 1L, 0, 30)), lastRetry);
        return cause instanceof RetryAfter asked && asked.delay().compareTo(own) > 0
                ? least(asked.delay(), LONGEST_ASKED)
                : own;
    }

    private static Duration least(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    public Timing withSpread(Duration time) {
        return new Timing(poll, report, lease, time, slotWait, firstRetry, lastRetry, drain);
    }

    public Timing withDrain(Duration time) {
        return new Timing(poll, report, lease, spread, slotWait, firstRetry, lastRetry, time);
    }
}
