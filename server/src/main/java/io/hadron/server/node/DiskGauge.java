package io.hadron.server.node;

import io.hadron.core.cluster.placement.DiskBudget;
import io.hadron.storage.Store;
import java.util.HashMap;
import java.util.Map;

/**
 * Measures this node's disk for the placement of replicas. Platform threads only.
 *
 * @param lowBelow the free bytes that new replicas must leave
 */
record DiskGauge(Store store, long lowBelow) {
    /** Smaller logs are left out, to keep the report short. */
    private static final long LEAST_BYTES = 64 << 10;

    DiskBudget.Report report() {
        Map<Long, Long> logs = new HashMap<>();
        for (long group : store.groups()) {
            long bytes = store.bounds(group).sizeBytes();
            if (bytes >= LEAST_BYTES) {
                // Rows refer to events in their log, so a small log has a small state.
                logs.put(group, bytes + store.stateBytes(group));
            }
        }
        return new DiskBudget.Report(Math.max(0, store.metrics().diskFreeBytes() - lowBelow), logs);
    }
}
