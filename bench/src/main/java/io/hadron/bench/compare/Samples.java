package io.hadron.bench.compare;

import java.util.List;
import java.util.function.ToDoubleFunction;

/** The values of several runs. */
public record Samples(List<Double> sorted) {
    public Samples {
        sorted = sorted.stream().sorted().toList();
    }

    public static <T> Samples of(List<T> runs, ToDoubleFunction<T> figure) {
        return new Samples(runs.stream().map(figure::applyAsDouble).toList());
    }

    public double min() {
        return sorted.getFirst();
    }

    public double max() {
        return sorted.getLast();
    }

    /** Returns the value of the middle run, or the higher one of two. */
    public double middle() {
        return sorted.get(sorted.size() / 2);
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
        return isEmpty() ? Double.NaN : (max() - min()) / median();
    }
}
