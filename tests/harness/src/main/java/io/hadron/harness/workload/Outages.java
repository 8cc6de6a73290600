package io.hadron.harness.workload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** The times without acknowledged writes, in nanoseconds, one for each fault. */
public final class Outages {
    private final List<Long> nanos = new ArrayList<>();

    public void add(long time) {
        nanos.add(time);
    }

    public boolean isEmpty() {
        return nanos.isEmpty();
    }

    /**
     * Returns a percentile in milliseconds. With few faults, high percentiles equal the longest
     * time.
     */
    public double percentileMs(double percent) {
        if (nanos.isEmpty()) {
            return Double.NaN;
        }
        List<Long> sorted = new ArrayList<>(nanos);
        Collections.sort(sorted);
        int rank = (int) Math.ceil(percent / 100 * sorted.size());
        return sorted.get(Math.max(0, rank - 1)) / 1e6;
    }

    /**
     * Returns the median, the 99th percentile and the longest time for a table; a dash = no faults.
     */
    public String text() {
        return isEmpty()
                ? "-"
                : String.format(
                        Locale.ROOT,
                        "%.0f / %.0f / %.0f ms",
                        percentileMs(50),
                        percentileMs(99),
                        percentileMs(100));
    }
}
