package io.hadron.operations.cluster;

import io.hadron.client.admin.ClusterStatus;
import java.time.Instant;
import java.util.List;

/**
 * The cluster as the answering node sees it.
 *
 * @param clusterId the unique id of the cluster
 * @param ready whether the cluster controller and every control group have a leader
 * @param controllerLeader the node that leads the cluster controller; empty = none
 * @param controllerVoters the nodes that vote in the cluster controller
 * @param metadataVersion the version of the node's metadata, which grows with each change
 * @param groups the state of the replicated logs
 * @param nodes all nodes, also those that are down
 * @param featureLevel the feature level in use
 * @param possibleFeatureLevel the highest level that all nodes support
 * @param healAfter how long a node may stay away before its replicas are rebuilt, such as {@code
 *     30m}, or {@code off}
 * @param maintenanceUntil the end of the announced maintenance in ISO 8601; empty = none
 */
public record ClusterDetails(
        String clusterId,
        boolean ready,
        String controllerLeader,
        List<String> controllerVoters,
        long metadataVersion,
        ControlGroups groups,
        List<NodeRow> nodes,
        int featureLevel,
        int possibleFeatureLevel,
        String healAfter,
        String maintenanceUntil) {
    public static ClusterDetails of(ClusterStatus status) {
        return new ClusterDetails(
                status.clusterId(),
                status.ready(),
                status.controllerLeader(),
                status.controllerVoters(),
                status.metadataVersion(),
                ControlGroups.of(status),
                status.nodes().stream().map(NodeRow::of).toList(),
                status.featureLevel(),
                status.possibleLevel(),
                status.healAfter(),
                status.maintenanceUntil().map(Instant::toString).orElse(""));
    }
}
