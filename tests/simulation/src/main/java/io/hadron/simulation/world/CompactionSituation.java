package io.hadron.simulation.world;

/** The situations that runs with key compaction must meet. */
public enum CompactionSituation {
    VALUE_REMOVED,
    /** A tombstone was removed although it was the newest record of its key. */
    TOMBSTONE_PURGED,
    SEVERAL_REPLICAS_CLEANED
}
