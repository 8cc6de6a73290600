package io.hadron.simulation.ledger;

/** The situations that runs with loops must meet, or their verdict would prove little. */
public enum LoopSituation {
    THIRD_ROUND_BILLED,
    CANCELLED_IN_LATER_ROUND,
    PARKED_AT_MAX,
    ENDED_AT_MAX,
    EVENT_IN_LATER_ROUND,
    CHILD_RESULT_READ,
    CHILD_CANCELLED,
    CHILD_STARTED_AGAIN,
    UNCERTAIN_CALL_RESOLVED,
    COMPENSATED_AFTER_CHILD,
    MOVED_TO_LATEST
}
