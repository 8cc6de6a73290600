package io.hadron.bench.compare;

import java.util.List;

/** The values of several runs. */
public record Samples(List<Double> sorted) {
    public Samples {
        sorted = sorted.stream().sorted().toList();
    }

    public boolean isEmpty() {
        return sorted.isEmpty();
    }

    /** Returns the median; NaN = no values. */
    public double median() {
        int size = sorted.size();
        if (size == 0) {
            return Double.NaN;
        }
        return (sorted.get((size - 1) / 2) + sorted.get(size / 2)) / 2;
    }

    /**
     * Returns the difference between the largest and the smallest value, as a share of the median.
     */
    public double spread() {
        return isEmpty() ? Double.NaN : (sorted.getLast() - sorted.getFirst()) / median();
    }
}
