package io.hadron.server.api;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.healing.HealProgress;
import io.hadron.core.cluster.healing.Obstacle;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.NodeInfo;
import io.hadron.server.cluster.ClusterSight;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes healing in the properties of a node's status, which released clients pass on. */
final class HealingStatus {
    private HealingStatus() {}

    static Map<String, String> of(ClusterSight cluster, MetadataView view, NodeInfo node) {
        Map<String, String> all = new TreeMap<>();
        Duration delay = cluster.healAfter(view);
        all.put("healAfter", delay.isZero() ? "off" : DurationText.format(delay));
        if (view.healing().inMaintenance(cluster.time().millis())) {
            all.put(
                    "maintenanceUntil",
                    Instant.ofEpochMilli(view.healing().maintenanceUntilMs()).toString());
        }
        if (cluster.detached().contains(node.id())) {
            all.put("detached", "true");
        }
        HealProgress progress = cluster.healing(view, node);
        if (progress != null) {
            all.put("healState", progress.state());
            all.put("healBegun", Boolean.toString(progress.begun()));
            all.put("healDueInMs", Long.toString(progress.dueInMs()));
            all.put("healRebuilt", Integer.toString(progress.rebuilt()));
            all.put("healReplicas", Integer.toString(progress.replicas()));
            all.put(
                    "healObstacles",
                    progress.obstacles().stream()
                            .map(Obstacle::word)
                            .collect(Collectors.joining(",")));
        }
        return all;
    }
}
