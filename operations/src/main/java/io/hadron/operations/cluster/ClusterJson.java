package io.hadron.operations.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.AuditEntry;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.LevelChange;
import io.hadron.client.admin.NodeHealing;
import io.hadron.operations.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Cluster and nodes as JSON with stable field names. */
public final class ClusterJson {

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

    private ClusterJson() {}

    static ObjectNode of(ClusterStatus status) {
        ObjectNode node =
                Json.object()
                        .put("clusterId", status.clusterId())
                        .put("ready", status.ready())
                        .put("controllerLeader", status.controllerLeader());
        texts(node.putArray("controllerVoters"), status.controllerVoters());
        node.put("metadataVersion", status.metadataVersion());
        ObjectNode groups = node.putObject("groups");
        groups.put("total", status.groups().total())
                .put("leaderless", status.groups().leaderless())
                .put("dormant", status.dormantGroups())
                .put("underReplicated", status.groups().underReplicated())
                .put("unavailable", status.groups().unavailable());
        ArrayNode troubles = groups.putArray("troubles");
        status.groups().troubles().forEach(one -> troubles.add(of(one)));
        ArrayNode nodes = node.putArray("nodes");
        status.nodes().forEach(one -> nodes.add(of(one)));
        node.put("featureLevel", status.featureLevel())
                .put("possibleFeatureLevel", status.possibleLevel())
                .put("healAfter", status.healAfter())
                .put(
                        "maintenanceUntil",
                        status.maintenanceUntil().map(Instant::toString).orElse(""));
        return node;
    }

    private static ObjectNode of(ClusterStatus.Trouble trouble) {
        ObjectNode node =
                Json.object()
                        .put("group", trouble.group())
                        .put("state", trouble.state())
                        .put("leader", trouble.leader())
                        .put("term", trouble.term());
        texts(node.putArray("replicas"), trouble.replicas());
        texts(node.putArray("missing"), trouble.missing());
        return node;
    }

    static void texts(ArrayNode array, List<String> texts) {
        texts.forEach(array::add);
    }

    /** Returns the fields shown in lists of nodes. */
    static ObjectNode of(ClusterStatus.Node node) {
        ObjectNode json =
                Json.object()
                        .put("id", node.id())
                        .put("address", node.address())
                        .put("rack", node.rack())
                        .put("state", node.state())
                        .put("pid", node.pid())
                        .put("replicas", node.replicas())
                        .put("leaders", node.leaders())
                        .put("crc", node.crc())
                        .put("version", node.version())
                        .put("uptimeMs", node.uptimeMs())
                        .put("mode", node.mode())
                        .put("learners", node.learners())
                        .put("stopped", node.stopped())
                        .put("onlyCopies", node.onlyCopies())
                        .put("featureLevel", node.details().featureLevel())
                        .put("diskFull", node.diskFull())
                        .put("kafkaAddress", node.kafkaAddress())
                        .put("detached", node.detached());
        node.healing().ifPresent(healing -> json.set("healing", of(healing)));
        return json;
    }

    private static ObjectNode of(NodeHealing healing) {
        ObjectNode json =
                Json.object()
                        .put("state", healing.state())
                        .put("begun", healing.begun())
                        .put("dueInMs", healing.dueIn().toMillis())
                        .put("rebuilt", healing.rebuilt())
                        .put("replicas", healing.replicas());
        texts(json.putArray("obstacles"), healing.obstacles());
        return json;
    }

    /** Returns all fields of a node. */
    static ObjectNode described(ClusterStatus.Node node) {
        ClusterStatus.Details details = node.details();
        ObjectNode all =
                of(node).put("peerAddress", details.peerAddress())
                        .put("controllerAddress", details.controllerAddress())
                        .put("session", details.session())
                        .put("incarnation", details.incarnation());
        ObjectNode properties = all.putObject("properties");
        details.properties().forEach(properties::put);
        properties.remove(SHOWN_AS_FIELDS);
        return all;
    }

    public static ObjectNode of(AuditEntry entry) {
        return Json.object()
                .put("time", entry.time().truncatedTo(ChronoUnit.MILLIS).toString())
                .put("version", entry.version())
                .put("by", entry.by())
                .put("action", entry.action())
                .put("text", entry.text())
                .put("reason", entry.reason());
    }

    public static ObjectNode of(LevelChange change, boolean dryRun) {
        ObjectNode node =
                Json.object()
                        .put("from", change.from())
                        .put("to", change.to())
                        .put("dryRun", dryRun);
        texts(node.putArray("brings"), change.brings());
        return node;
    }
}
