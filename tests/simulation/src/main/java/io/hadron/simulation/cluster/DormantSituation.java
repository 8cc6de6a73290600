package io.hadron.simulation.cluster;

/** Situations that runs with dormant partitions must reach. */
public enum DormantSituation {
    WOKEN_WITHIN_TERM,
    LEADER_LOST_WITHOUT_TERM,
    LEADER_RESTARTED_WITHOUT_TERM,
    WOKEN_BY_NEW_TERM,
    WRITE_OVERTOOK_MARK,
    DATA_LOST_WHILE_DORMANT,
    STAND_IN_HAD_FIGURES
}
