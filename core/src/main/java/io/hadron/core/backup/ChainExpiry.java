package io.hadron.core.backup;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Decides which chains of a backup are older than their limit. */
public final class ChainExpiry {
    private static final long PLAUSIBLE_BREAK_MS = Duration.ofDays(1).toMillis();

    /** The times of a chain's first and last point. */
    public record Span(long firstMs, long lastMs) {}

    private ChainExpiry() {}

    /**
     * Returns how many of the oldest chains end more than {@code keep} before the newest point.
     *
     * <p>A long break between two chains is an outage or a jump of the clock. Neither may cost the
     * history, so a break counts for at most a day, or twice the usual break.
     *
     * @param chains in the order of their making
     */
    public static int expired(List<Span> chains, Duration keep) {
        long[] breaks = new long[chains.size()];
        for (int i = 1; i < breaks.length; i++) {
            breaks[i] = Math.max(0, chains.get(i).firstMs() - chains.get(i - 1).lastMs());
        }
        long usualMs =
                Arrays.stream(breaks).sorted().skip((breaks.length - 1) / 2).findFirst().orElse(0);
        long longestMs = Math.max(PLAUSIBLE_BREAK_MS, 2 * usualMs);
        long ageMs = 0;
        for (int i = breaks.length - 1; i > 0; i--) {
            ageMs +=
                    Math.max(0, chains.get(i).lastMs() - chains.get(i).firstMs())
                            + Math.min(breaks[i], longestMs);
            if (ageMs > keep.toMillis()) {
                return i;
            }
        }
        return 0;
    }
}
