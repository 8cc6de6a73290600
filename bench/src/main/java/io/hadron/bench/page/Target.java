package io.hadron.bench.page;

import io.hadron.bench.compare.Bar;
import java.util.Optional;

/** A limit, and whether a figure keeps it. */
record Target(String limit, boolean met) {
    /** Judges Hadron's ratio to a peer, or its own figure. Empty = the row has no such target. */
    static Optional<Target> of(Subject row, Contender side, double value) {
        return Optional.ofNullable(row.targets.get(side))
                .map(limit ->
                        new Target(
                                (row.moreIsBetter() ? "≥ " : "≤ ")
                                        + Numbers.plain(limit)
                                        + (side.isPeer() ? " ×" : ""),
                                bar(row, limit).holds(value)));
    }

    private static Bar bar(Subject row, double limit) {
        return row.moreIsBetter() ? new Bar.ValueAtLeast(limit) : new Bar.ValueAtMost(limit);
    }

    String markdown() {
        return limit + (met ? ": met" : ": **missed**");
    }
}
