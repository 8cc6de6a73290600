package io.hadron.bench.page;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of one side.
 *
 * @param side null only while {@link Round} reads an older file
 * @param figure the figure of the counted part, in the row's unit
 * @param course the same figure for each fifth of a load that ran without a break; otherwise empty
 */
record Run(
        @Nullable Contender side,
        String broker,
        double figure,
        List<Double> course,
        Map<Detail, Double> details) {
    Run {
        if (!(figure >= 0 && Double.isFinite(figure))) {
            throw new IllegalArgumentException(broker + " has no usable figure: " + figure);
        }
        figure = Numbers.rounded(figure);
        course = course.stream().map(Numbers::rounded).toList();
        details = new TreeMap<>(details);
        details.values().removeIf(value -> !Double.isFinite(value));
        details.replaceAll((_, value) -> Numbers.rounded(value));
    }
}
