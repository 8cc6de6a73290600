package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the heap that nodes need for their partitions, and refuses change sets for which a node
 * has too little. The check comes before the command is sent: the machine itself must not refuse
 * what older nodes accept.
 */
public final class HeapNeed {
    /** The heap of a node without partitions, under load. */
    static final long NODE_BYTES = 32L << 20;

    /** The heap for a control group in the metadata, on every node. */
    static final long KNOWN_BYTES = 600;

    /** The heap for a replica: 4,000 bytes at rest, and room for the garbage collector. */
    static final long HELD_BYTES = 5_000;

    /** The heap for a consumer group on one replica of a partition, at rest. */
    private static final long GROUP_BYTES = 800;

    /**
     * The heap for a new consumer group on one replica, with room for snapshots and reports of lag.
     */
    private static final long PLANNED_GROUP_BYTES = 2_000;

    private static final long MIB = 1L << 20;

    private HeapNeed() {}

    /** The heap that a node needs to start and serve, in bytes. */
    public static long of(MetadataView view, NodeId node) {
        return of(view, node, GROUP_BYTES);
    }

    private static long of(MetadataView view, NodeId node, long groupBytes) {
        Map<ObjectId, Integer> consumerGroups = new TreeMap<>();
        view.groups().forEach(group -> consumerGroups.merge(group.streamId(), 1, Integer::sum));
        long bytes = NODE_BYTES + KNOWN_BYTES * view.controlGroups().size();
        for (ControlGroup group : view.controlGroups()) {
            if (group.isHeldBy(node)) {
                bytes += HELD_BYTES;
                if (group.kind() == ControlGroupKind.SCC) {
                    // The first consumer group is part of the replica's own bytes.
                    bytes += groupBytes * (consumerGroups.getOrDefault(group.stream(), 1) - 1);
                }
            }
        }
        return bytes;
    }

    /** The heap that a node needs for this many replicas without state, in bytes. */
    public static long ofReplicas(long count) {
        return NODE_BYTES + (KNOWN_BYTES + HELD_BYTES) * count;
    }

    /** The JVM option for a heap of at least this size. */
    public static String setting(long bytes) {
        long step = 64 * MIB;
        return "-Xmx" + (bytes + step - 1) / step * 64 + "m";
    }

    /**
     * One problem for each node that would need more heap than it has. Nodes that do not report
     * their heap are not checked.
     *
     * @param view the current metadata
     * @param command the change set to check
     */
    public static List<Problem> refusals(
            MetadataView view, MetadataCommand.ApplyChangeSet command) {
        if (!(view instanceof MetadataState state)) {
            return List.of();
        }
        MetadataState next = MetadataMachine.apply(state, state.version() + 1, command).state();
        List<Problem> problems = new ArrayList<>();
        for (NodeInfo node : next.nodes()) {
            long heap = node.profile().heapBytes();
            long before = of(state, node.id(), PLANNED_GROUP_BYTES);
            long after = of(next, node.id(), PLANNED_GROUP_BYTES);
            if (heap > 0 && after > heap && after > before) {
                long added = (long) next.partitionCount() - state.partitionCount();
                problems.add(refusal(node, added, heap, before, after));
            }
        }
        return problems;
    }

    private static Problem refusal(NodeInfo node, long added, long heap, long before, long after) {
        long fit = Math.max(0, (heap - before) * added / (after - before));
        return Problem.of(
                ProblemCode.LIMIT_EXCEEDED,
                "node "
                        + node.id()
                        + " has a heap of "
                        + heap / MIB
                        + " MiB, and would need "
                        + (after + MIB - 1) / MIB
                        + " MiB for all its partitions and consumer groups",
                "start it with "
                        + setting(after)
                        + " (HADRON_HEAP), or make fewer partitions"
                        + (added > 0 ? ": " + fit + " more fit" : " or consumer groups"));
    }

    /**
     * Returns why the other nodes have too little heap for the replicas of a drained node, or null.
     * Nodes that do not report their heap count as large enough.
     */
    public static @Nullable String lackForDrain(MetadataView view, NodeId drained) {
        List<NodeInfo> others =
                view.nodes().stream()
                        .filter(node -> node.isUsable() && !node.id().equals(drained))
                        .toList();
        long free = 0;
        for (NodeInfo node : others) {
            if (node.profile().heapBytes() == 0) {
                return null;
            }
            free += Math.max(0, node.profile().heapBytes() - of(view, node.id()));
        }
        long moved =
                HELD_BYTES
                        * view.controlGroups().stream()
                                .filter(group ->
                                        group.isHeldBy(drained)
                                                && others.stream()
                                                        .anyMatch(
                                                                node -> !group.isHeldBy(node.id())))
                                .count();
        return moved <= free
                ? null
                : "the replicas of node "
                        + drained
                        + " need "
                        + Math.ceilDiv(moved, MIB)
                        + " MiB of heap, but the other nodes have only "
                        + free / MIB
                        + " MiB left";
    }
}
