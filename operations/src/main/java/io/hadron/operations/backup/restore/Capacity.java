package io.hadron.operations.backup.restore;

import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.internal.ClientTools;
import io.hadron.core.cluster.machine.HeapNeed;
import io.hadron.core.model.NodeProfile;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
        checkSpace(loads, targets, ClientTools.of(admin).diskRoom(targets), warn);
    }

    /**
     * Takes the heap that each replica of a pipeline's partition needs, and the size of the largest
     * event.
     */
    void checkHeap(List<Load> states, long largestBytes) {
        Map<String, Long> heaps = new TreeMap<>();
        for (ClusterStatus.Node node : nodes) {
            if (node.mode().equals("active")) {
                heaps.put(
                        node.id(),
                        NodeProfile.of(node.address())
                                .withProperties(node.details().properties())
                                .heapBytes());
            }
        }
        checkHeap(states, largestBytes, heaps);
    }

    /**
     * Open instances may take 7/16 of a heap, and an event needs six times its size beside them. A
     * heap of 0 is unknown.
     */
    static void checkHeap(List<Load> states, long largestBytes, Map<String, Long> heaps) {
        long total =
                states.stream()
                        .mapToLong(
                                state -> state.bytes() * Math.min(state.replicas(), heaps.size()))
                        .sum();
        long largest = states.stream().mapToLong(Load::bytes).max().orElse(0);
        heaps.forEach((node, heap) -> {
            long share = Math.max(largest, total / heaps.size());
            long peak = share + 6 * largestBytes;
            if (heap > 0 && (share > heap / 16 * 7 || peak > heap)) {
                throw OperationFailure.failed(
                        "node "
                                + node
                                + " has a heap of "
                                + Figures.size(heap)
                                + ", too little for about "
                                + Figures.size(share)
                                + " of open instances"
                                + (largestBytes == 0
                                        ? ""
                                        : " and an event of " + Figures.size(largestBytes)),
                        "start the nodes with HADRON_HEAP="
                                + HeapNeed.setting(Math.max(4 * share, peak + peak / 4))
                                + ", or restore less with --stream; --ignore-space tries anyway");
            }
        });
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
