package io.hadron.bench.page;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All figures of one side in one round of a load.
 *
 * @param fifths the figures of each fifth of a load that ran without a break; otherwise empty
 */
record Sample(String broker, Map<Detail, Double> details, List<Map<Detail, Double>> fifths) {
    Sample(String broker, Map<Detail, Double> details) {
        this(broker, details, List.of());
    }

    /** Returns the result for a row; empty = the row's figure could not be taken. */
    Optional<Run> run(Subject row, Contender side) {
        return Optional.ofNullable(details.get(row.figure))
                .filter(figure -> figure >= 0 && Double.isFinite(figure))
                .map(figure ->
                        new Run(
                                side,
                                broker,
                                figure,
                                fifths.stream()
                                        .map(fifth -> fifth.getOrDefault(row.figure, 0.0))
                                        .toList(),
                                details));
    }
}
