package io.hadron.bench.page;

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
                                row.moreIsBetter() ? value >= limit : value <= limit));
    }

    String markdown() {
        return limit + (met ? ": met" : ": **missed**");
    }
}
