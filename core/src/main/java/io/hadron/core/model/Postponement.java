package io.hadron.core.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** The rules for work that a handler postpones with {@code later}. */
public final class Postponement {
    /** After this time, {@code later} counts as a failed attempt. */
    public static final Duration DEFAULT_WITHIN = Duration.ofDays(7);

    public static final Duration LONGEST_WITHIN = Duration.ofDays(3_650);

    private static final long LEAST_MS = 100;
    private static final long MOST_JITTER_MS = 10_000;

    private Postponement() {}

    /**
     * Returns the delay with up to a tenth of jitter, so that work that was refused together does
     * not return together.
     *
     * @param seed differs between pieces of work
     */
    public static long delayMs(long askedMs, long seed) {
        long delayMs = Math.max(LEAST_MS, askedMs);
        long mixed = seed * 0x9E3779B97F4A7C15L;
        return delayMs + Math.floorMod(mixed >>> 32, 1 + Math.min(delayMs / 10, MOST_JITTER_MS));
    }

    /** Returns the reason of the attempt that a {@code later} beyond its bound has failed. */
    public static String overdue(String field, String reason) {
        return "still postponed after " + field + (reason.isEmpty() ? "" : ": " + reason);
    }

    /** Returns the reason of the attempt that a {@code later} has failed before the upgrade. */
    public static String unsupported(String reason) {
        return "'later' counts as an attempt below feature level "
                + FeatureLevel.HANDLERS
                + (reason.isEmpty() ? "" : ": " + reason);
    }

    /** Returns the bound in whole milliseconds, or throws IllegalArgumentException. */
    public static Duration checkWithin(Duration within) {
        if (within.toSeconds() < 1 || within.compareTo(LONGEST_WITHIN) > 0) {
            throw new IllegalArgumentException("must be 1s to 3650d");
        }
        return within.truncatedTo(ChronoUnit.MILLIS);
    }
}
