package io.hadron.operations.worker;

/**
 * The state of a worker. LOW_MEMORY takes no work; DEAD has stopped, or been silent for ten
 * seconds.
 */
public enum WorkerState {
    ALIVE,
    LOW_MEMORY,
    DEAD
}
