package io.hadron.operations.backup.restore;

import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.internal.admin.DiskCalls;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Compares the nodes of the cluster with the needs of a restore. Changes nothing. */
final class Capacity {
    /** The records of a stream, and the number of their copies. */
    record Load(long bytes, int replicas) {}

    private final Admin admin;
    private final List<ClusterStatus.Node> nodes;
    private final Consumer<String> warn;

    Capacity(Admin admin, Consumer<String> warn) {
        this.admin = admin;
        this.nodes = admin.status().nodes();
        this.warn = warn;
    }

    /** Only warns, since the plan refuses each stream that would lack a majority. */
    void checkNodes(boolean needsKafka) {
        for (ClusterStatus.Node node : nodes) {
            if (!node.state().equals("up")) {
                warn.accept(
                        "node "
                                + node.id()
                                + " is down. Restored streams may lack a copy until it is back");
            }
        }
        if (needsKafka && nodes.stream().allMatch(node -> node.kafkaAddress().isEmpty())) {
            warn.accept(
                    "the point has offsets of Kafka's groups, and no node has kafka.enabled. Set it before the restore ends, or they are left out");
        }
    }

    void checkSpace(List<Load> loads) {
        List<String> targets =
                nodes.stream()
                        .filter(node -> node.state().equals("up") && node.mode().equals("active"))
                        .map(ClusterStatus.Node::id)
                        .toList();
        checkSpace(loads, targets, DiskCalls.room(admin, targets), warn);
    }

    /** Assumes that the copies spread evenly over the nodes. */
    static void checkSpace(
            List<Load> loads, List<String> nodes, Map<String, Long> room, Consumer<String> warn) {
        long total =
                loads.stream()
                        .mapToLong(load -> load.bytes() * Math.min(load.replicas(), nodes.size()))
                        .sum();
        for (String node : nodes) {
            long share = total / nodes.size();
            Long free = room.get(node);
            if (free == null) {
                warn.accept("the free space of node " + node + " is unknown");
            } else if (free < share) {
                throw OperationFailure.failed(
                        "node "
                                + node
                                + " needs about "
                                + Figures.size(share)
                                + " for the restore, and has "
                                + Figures.size(free)
                                + " above storage.fullBelow",
                        "make room, or restore less with --stream or --replicas; --ignore-space tries anyway");
            }
        }
    }
}
