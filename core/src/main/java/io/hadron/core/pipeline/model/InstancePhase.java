package io.hadron.core.pipeline.model;

/** The state of an instance. */
public enum InstancePhase {
    /** An earlier instance of the same key is open. */
    BEHIND_KEY,
    /** The event has a delay that is not over, or handlers have postponed all tasks. */
    DELAYED,
    /** The limit on running instances is reached. */
    QUEUED,
    /** At least one stage is ready or at a worker. Other stages may be parked. */
    RUNNING,
    /** No stage can go on until an operator acts. */
    PARKED,
    /** No stage has a task or is parked, and one waits for an event or a time. */
    WAITING,
    DONE,
    /** A stage was given up, and the stages for its failure are done. */
    COMPENSATED,
    CANCELLED,
    /** A stage was given up, and the event goes to the dead-letter stream. */
    DEAD_LETTERED;

    public boolean isEnded() {
        return compareTo(DONE) >= 0;
    }

    /** Tells whether the instance is open, but has no task. */
    public boolean isResting() {
        return this != RUNNING && !isEnded();
    }
}
