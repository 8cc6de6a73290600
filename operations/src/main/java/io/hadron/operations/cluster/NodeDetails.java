package io.hadron.operations.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.admin.ClusterStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node with all its addresses and properties.
 *
 * @param peerAddress the host and port for other nodes
 * @param controllerAddress the host and port of the cluster controller on this node
 * @param session the number of its present process, which changes with each restart
 * @param incarnation grows when the node has lost acknowledged data
 * @param properties further facts, such as {@code zone} and {@code rack}
 */
public record NodeDetails(
        @JsonUnwrapped NodeRow node,
        String peerAddress,
        String controllerAddress,
        long session,
        long incarnation,
        Map<String, String> properties) {
    private static final List<String> SHOWN_AS_FIELDS =
            List.of(
                    "healAfter",
                    "maintenanceUntil",
                    "dormantGroups",
                    "detached",
                    "healState",
                    "healBegun",
                    "healDueInMs",
                    "healRebuilt",
                    "healReplicas",
                    "healObstacles");

    public static NodeDetails of(ClusterStatus.Node node) {
        ClusterStatus.Details details = node.details();
        Map<String, String> properties = new TreeMap<>(details.properties());
        SHOWN_AS_FIELDS.forEach(properties::remove);
        return new NodeDetails(
                NodeRow.of(node),
                details.peerAddress(),
                details.controllerAddress(),
                details.session(),
                details.incarnation(),
                properties);
    }
}
