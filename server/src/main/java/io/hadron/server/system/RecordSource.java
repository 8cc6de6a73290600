package io.hadron.server.system;

import io.hadron.core.model.NodeId;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * This process as the source of CloudEvents.
 *
 * @param cluster the source of the cluster's own events
 * @param process makes the ids of samples unique over restarts
 */
record RecordSource(String cluster, NodeId node, String process) {
    static RecordSource of(UUID cluster, NodeId node) {
        return new RecordSource(
                "/hadron/" + cluster,
                node,
                Long.toHexString(ThreadLocalRandom.current().nextLong()));
    }

    /** Makes a record of a JSON object with at least one field, and adds the field {@code node}. */
    SystemRecord record(String type, String id, long timeMs, String json) {
        String data = "{\"node\":\"" + node + "\"," + json.substring(1);
        return SystemRecord.of(type, cluster + "/nodes/" + node, id, timeMs, data).at(timeMs);
    }
}
