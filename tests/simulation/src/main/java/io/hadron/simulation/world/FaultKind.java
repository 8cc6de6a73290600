package io.hadron.simulation.world;

/**
 * The kinds of faults. Each can be left out of a run, to find out whether a failure depends on it.
 */
public enum FaultKind {
    /** Processes die at named crash points. */
    CRASH_POINTS,
    /** Processes are killed at random times. */
    KILLS,
    /** Crashes lose unsynced writes, on one machine or on all at once. */
    POWER_CUTS,
    /** A node loses its data because its store is damaged. */
    DAMAGE,
    /** A replica of one group stops until its process restarts. */
    STOPPED_REPLICAS,
    /** A process pauses for a while, then continues without noticing. */
    PAUSES,
    /** Messages are lost. */
    LOSS,
    /** Messages are delayed. */
    DELAYS,
    /** Messages arrive out of order. */
    REORDERING,
    /** Messages between nodes arrive twice. */
    DUPLICATES,
    /** Links between nodes, or between a node and the controller, are cut in both directions. */
    PARTITIONS,
    /** Links are cut in one direction only. */
    ONE_WAY_CUTS,
    /** Some links are much slower than the others. */
    SLOW_LINKS,
    /** Syncs are slow. */
    SLOW_DISKS,
    /** Syncs and writes fail. */
    FAILED_SYNCS,
    /** Disks are full for a while. */
    FULL_DISKS,
    /**
     * The nodes' wall clocks differ by up to several days, and jump at restarts. Under workflows,
     * one clock of three or more is 40 days wrong.
     */
    CLOCKS,
    /** The controller has no leader for a while. Commands sent to it may still be applied. */
    CONTROLLER_OUTAGES,
    /** Nodes receive the controller's decisions late, and at different times. */
    LATE_DESIGNATIONS,
    /** New terms start without need, with a random leader. */
    NEW_TERMS,
    /** Replicas are moved, added and removed. Nodes are drained and cordoned for a while. */
    MEMBERSHIP,
    /** Nodes join. Others leave for good: they are drained and removed, or die and are replaced. */
    TURNOVER
}
