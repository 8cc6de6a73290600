package io.hadron.simulation.workflow.model;

/** The turns that runs with workflows must take, or their checks would prove little. */
public enum Turn {
    STAGE_AFTER_SKIP,
    EMPTY_LIST,
    JOIN,
    ITEM_PARKED,
    ITEM_FAILED,
    EARLY_EVENT,
    DELAYED_EVENT,
    EVENT_BEYOND_HEAD,
    EVENT_FOR_PARKED_WAIT,
    EVENT_USED_AGAIN,
    WAIT_EXPIRED,
    SLEPT,
    COMPENSATED,
    INPUT_LEFT_OUT,
    NO_HANDLER_LEFT,
    CANCEL_CALLS_HANDLER,
    CANCEL_MEETS_ATTEMPT,
    DEAD_LETTER,
    DUPLICATE,
    RETRY_REVISED,
    RERUN_REVISED,
    WAIT_HOLDS_KEY,
    QUEUED_AFTER_WAIT,
    NEW_LEADER_WITH_WAITS
}
