package io.hadron.harness.access;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;

/**
 * Compares the times of two calls with a sign test. The calls run in pairs, so a busy machine slows
 * both alike.
 *
 * @param usualNanos the median time of the second call
 * @param gapNanos the median of the first time minus the second
 * @param steady true if one call was slower in more pairs than chance explains
 */
public record TimeGap(long usualNanos, long gapNanos, boolean steady) {
    /** Chance exceeds this in one of 150,000 comparisons. It takes at least 21 pairs. */
    private static final double DEVIATIONS = 4.5;

    private static final long TOLERATED_NANOS = 20_000;

    public static TimeGap measure(int pairs, Random random, Callable<?> first, Callable<?> second)
            throws Exception {
        List<Callable<?>> calls = List.of(first, second);
        long[][] nanos = new long[2][pairs];
        for (int pair = 0; pair < pairs; pair++) {
            int leading = random.nextInt(2);
            for (int which : new int[] {leading, 1 - leading}) {
                long began = System.nanoTime();
                calls.get(which).call();
                nanos[which][pair] = System.nanoTime() - began;
            }
        }
        return of(nanos[0], nanos[1]);
    }

    static TimeGap of(long[] first, long[] second) {
        long[] gaps = new long[first.length];
        Arrays.setAll(gaps, pair -> first[pair] - second[pair]);
        long lead = LongStream.of(gaps).map(Long::signum).sum();
        return new TimeGap(
                median(second), median(gaps), Math.abs(lead) > DEVIATIONS * Math.sqrt(gaps.length));
    }

    private static long median(long[] values) {
        return LongStream.of(values).sorted().toArray()[values.length / 2];
    }

    /** Returns true if the gap is steady, above 20 microseconds, and above a tenth of a call. */
    public boolean tellsApart() {
        return steady && Math.abs(gapNanos) > Math.max(TOLERATED_NANOS, usualNanos / 10);
    }

    @Override
    public String toString() {
        return gapNanos / 1_000 + " of " + usualNanos / 1_000 + " microseconds";
    }
}
