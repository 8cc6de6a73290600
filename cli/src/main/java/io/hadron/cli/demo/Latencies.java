package io.hadron.cli.demo;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Start and end times of records. Many threads may write, but each record only by one thread at a
 * time.
 */
final class Latencies {
    private final long[] startNanos;
    private final long[] endNanos;

    Latencies(int records) {
        startNanos = new long[records];
        endNanos = new long[records];
    }

    void start(int record) {
        startNanos[record] = System.nanoTime();
    }

    /** Sets the end time, unless it is already set. */
    void end(int record) {
        if (endNanos[record] == 0) {
            endNanos[record] = System.nanoTime();
        }
    }

    /** Sets the end time of a record whose start time is in another table. */
    void end(int record, Latencies starts) {
        startNanos[record] = starts.startNanos[record];
        end(record);
    }

    /** Does the same for some of the records. */
    Span longestGapAfter(long nanos, IntPredicate records) {
        long[] ends =
                IntStream.range(0, endNanos.length)
                        .filter(records)
                        .mapToLong(record -> endNanos[record])
                        .filter(n -> n != 0)
                        .sorted()
                        .toArray();
        Span longest = new Span(nanos, nanos);
        for (int i = 1; i < ends.length; i++) {
            Span gap = new Span(ends[i - 1], ends[i]);
            if (gap.toNanos() > nanos && gap.nanos() > longest.nanos()) {
                longest = gap;
            }
        }
        return longest;
    }

    /** A time span. */
    record Span(long fromNanos, long toNanos) {
        long nanos() {
            return toNanos - fromNanos;
        }
    }

    /**
     * Returns the sorted latencies, in milliseconds, of the records that were not under way during
     * a span.
     */
    double[] outside(Span span) {
        double[] found = new double[startNanos.length];
        int count = 0;
        for (int i = 0; i < startNanos.length; i++) {
            boolean touches = endNanos[i] >= span.toNanos() && startNanos[i] <= span.toNanos();
            if (endNanos[i] != 0 && !touches) {
                found[count++] = (endNanos[i] - startNanos[i]) / 1e6;
            }
        }
        double[] sorted = Arrays.copyOf(found, count);
        Arrays.sort(sorted);
        return sorted;
    }

    /** Returns a quantile of sorted values, for instance 0.99; 0 if there are no values. */
    static double quantile(double[] sorted, double share) {
        if (sorted.length == 0) {
            return 0;
        }
        int index = (int) Math.ceil(share * sorted.length) - 1;
        return sorted[Math.clamp(index, 0, sorted.length - 1)];
    }
}
