package io.hadron.bench.cost;

import io.hadron.bench.cost.count.Count;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result for one case.
 *
 * @param rate planned units in a second
 * @param late the share of the units that began more than half an interval late
 * @param missing the reason why the row has no counts
 */
record CostRow(
        String name, int rate, double late, Map<Count, Figure> counts, @Nullable String missing) {
    /** Returns a count, or throws with the reason for its absence. */
    double value(Count count) {
        Figure figure = counts.get(count);
        Double value = figure == null ? null : figure.value();
        if (value == null) {
            throw new IllegalStateException(
                    "cannot count "
                            + count.title()
                            + ": "
                            + (figure == null ? missing : figure.missing()));
        }
        return value;
    }
}
