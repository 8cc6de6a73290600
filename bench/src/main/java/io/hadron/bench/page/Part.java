package io.hadron.bench.page;

/** A group of rows that are measured together. */
enum Part {
    SPEED,
    JOURNAL,
    COUNTS,
    RESTARTS,
    OTHER,
    WORKFLOWS,
    WORKFLOW_CLUSTER;

    /** Returns whether the rows share warm clusters, on which the sides take turns. */
    boolean takesTurns() {
        return this == SPEED || this == JOURNAL || hasWorkflows();
    }

    boolean hasWorkflows() {
        return this == WORKFLOWS || this == WORKFLOW_CLUSTER;
    }

    /** Returns the size of the clusters on which the sides take turns. */
    int nodes() {
        return this == WORKFLOWS ? 1 : Cluster.NODES;
    }
}
