package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeMode;
import java.util.Locale;
import java.util.stream.Collectors;

/** Finds obstacles to draining a node, and nodes that get no new replicas. */
public final class Drains {
    private Drains() {}

    /**
     * The number of control groups that a draining node would keep leading, because no other node
     * can lead them at present.
     */
    public static long stuck(MetadataView view, NodeId id) {
        boolean room =
                view.nodes().stream()
                        .anyMatch(node -> !node.id().equals(id) && node.isUsable() && node.isUp());
        return room
                ? 0
                : view.controlGroupsOn(id).stream()
                        .filter(group -> group.leader().equals(id))
                        .filter(group ->
                                group.replicas().stream()
                                        .noneMatch(other -> canLead(view, group, id, other)))
                        .count();
    }

    /** Whether all other nodes are down or draining. */
    public static boolean isLast(MetadataView view, NodeId id) {
        return view.node(id) != null
                && view.nodes().stream()
                        .noneMatch(node ->
                                !node.id().equals(id)
                                        && node.isUp()
                                        && node.mode() != NodeMode.DRAINING);
    }

    private static boolean canLead(MetadataView view, ControlGroup group, NodeId id, NodeId other) {
        NodeInfo node = view.node(other);
        return node != null
                && !other.equals(id)
                && node.isUp()
                && node.mode() != NodeMode.DRAINING
                && group.counts(other);
    }

    /** The cordoned and draining nodes, as the end of a message; empty if there are none. */
    public static String withheld(MetadataView view) {
        String nodes =
                view.nodes().stream()
                        .filter(node -> node.mode() != NodeMode.ACTIVE)
                        .map(node ->
                                "node "
                                        + node.id()
                                        + " is "
                                        + node.mode().name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(", "));
        return nodes.isEmpty() ? "" : "; " + nodes;
    }
}
