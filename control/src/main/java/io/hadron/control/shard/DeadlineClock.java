package io.hadron.control.shard;

import java.time.InstantSource;

/** The clock of a {@link MachineDeadline}. Thread-safe. */
public interface DeadlineClock extends InstantSource {
    /** Lets a clock that skips time know where it must stop. Long.MAX_VALUE stands for nowhere. */
    default void deadlineMoved(MachineDeadline deadline, long dueMs) {}

    /** True if the shard's timers follow another clock, so that this one restarts due deadlines. */
    default boolean restartsDeadlines() {
        return false;
    }
}
