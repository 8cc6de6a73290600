package io.hadron.operations.connector;

/**
 * The state of a connector; the first that applies wins. FOLLOWING copies the progress of a link's
 * source, HALTED has no worker that can run it, PARKED needs an operator, and RETRYING backs off
 * after a failure.
 */
public enum ConnectorState {
    FOLLOWING,
    PAUSED,
    HALTED,
    PARKED,
    RETRYING,
    RUNNING
}
