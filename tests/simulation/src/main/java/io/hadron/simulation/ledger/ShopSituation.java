package io.hadron.simulation.ledger;

/** The situations that runs with the ledger must meet, or its verdict would prove little. */
public enum ShopSituation {
    SHIPPED,
    REFUNDED,
    CALL_REPEATED,
    PUSHED_TASK_RESUMED,
    PULLED_TASK_RESUMED,
    RESULT_ALREADY_APPLIED,
    TRIED_ON_WHILE_CANCELLING,
    UNCERTAIN_CAUSE,
    RESOLVED_AS_DONE,
    RESOLVED_AS_REJECTED,
    REDRIVEN,
    TIME_LIMIT_AS_BRANCH,
    TRIGGER_REPEATED,
    FOREIGN_EVENT_ARRIVED,
    EARLY_EVENT_ARRIVED,
    INPUT_GROWN,
    LEADER_HAS_ROWS,
    LEVEL_RAISED_UNDER_OPEN_ORDER
}
