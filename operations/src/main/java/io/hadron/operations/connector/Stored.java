package io.hadron.operations.connector;

import java.util.List;

/**
 * The part of a status that the cluster keeps.
 *
 * @param lastProgressMs 0 = unknown
 * @param skipped records that left a sink's input before they were sent
 * @param tasks the first waiting and parked ones
 * @param obstacle a cause of waiting outside the connector; empty = none
 */
record Stored(
        boolean paused,
        Counts counts,
        long lastProgressMs,
        long skipped,
        List<TaskRow> tasks,
        String obstacle) {
    record Counts(long records, long lag, long parked) {}
}
