package io.hadron.operations.schema;

/** The state to wait for. */
public enum WantedState {
    READY,
    /** Every control group of the cluster has all replicas, so that any node may fail. */
    WHOLE,
    DELETED,
    /** A connector has a worker, and no trouble. */
    RUNNING,
    /** A job has its result. */
    DONE
}
