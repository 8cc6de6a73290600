package io.hadron.simulation.world;

/** The situations that runs with schedules must meet. */
public enum ScheduleSituation {
    EVENT_UNDER_FAULTS,
    EVENT_AFTER_CHANGE,
    EVENT_IN_LATER_TERM,
    TIMES_SKIPPED
}
