package io.hadron.operations.schema;

/** The state to wait for. */
public enum WantedState {
    READY,
    /** Every control group of the cluster has all replicas, so that any node may fail. */
    WHOLE,
    DELETED
}
