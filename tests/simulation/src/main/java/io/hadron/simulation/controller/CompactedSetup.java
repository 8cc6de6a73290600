package io.hadron.simulation.controller;

import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Retention;
import java.time.Duration;
import java.util.SortedMap;

/**
 * The compacted stream of a run.
 *
 * @param partition the control group of its partition
 * @param consumers the control group of its consumer controller
 * @param controller the control group of the transaction controller
 * @param groups its consumer groups, with whether each keeps the order of a key
 */
public record CompactedSetup(
        long partition, long consumers, long controller, SortedMap<ObjectId, Boolean> groups) {
    public static final long TOMBSTONE_MS = 900;
    static final Retention RETENTION =
            Retention.UNLIMITED.compacted(Duration.ofMillis(100), Duration.ofMillis(TOMBSTONE_MS));
}
