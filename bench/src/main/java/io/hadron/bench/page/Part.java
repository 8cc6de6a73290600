package io.hadron.bench.page;

/** A section of the page. */
enum Part {
    SPEED("Rates and latencies"),
    JOURNAL("The gain of the journal"),
    COUNTS("Counts"),
    RESTARTS("Restarts"),
    OTHER("One node");

    final String title;

    Part(String title) {
        this.title = title;
    }

    /** Returns whether the rows share warm clusters, on which the sides take turns. */
    boolean takesTurns() {
        return this == SPEED || this == JOURNAL;
    }
}
