package io.hadron.core.cluster;

import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.DormantMark;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Says which node answers for a control group. A dormant partition is <i>vacant</i> while the
 * process that led it is down or gone. A <i>stand-in</i> then answers for it, and leads its next
 * term. Both follow from the table of nodes, so the loss of a node changes no dormant control
 * group.
 */
public final class Dormancy {
    private Dormancy() {}

    public static boolean isVacant(MetadataView view, ControlGroup group) {
        DormantMark mark = group.dormant();
        if (mark == null) {
            return false;
        }
        NodeInfo leader = view.node(group.leader());
        return leader == null || !leader.isUp() || leader.session() != mark.session();
    }

    /** Returns the node for requests: the leader, or the stand-in of a vacant partition. */
    public static NodeId contact(MetadataView view, ControlGroup group) {
        if (!isVacant(view, group)) {
            return group.leader();
        }
        List<NodeInfo> others = new ArrayList<>();
        for (NodeId id : group.replicas()) {
            NodeInfo node = view.node(id);
            if (node != null && node.isUp() && !id.equals(group.leader())) {
                others.add(node);
            }
        }
        // The member that has started last may still be opening its replicas.
        NodeInfo leader = view.node(group.leader());
        if (others.isEmpty()
                || (leader != null
                        && leader.isUp()
                        && others.stream()
                                .anyMatch(node -> node.startedMs() > leader.startedMs()))) {
            return group.leader();
        }
        // A partition and its consumer log may list their replicas in different orders.
        others.sort(Comparator.comparing(NodeInfo::id));
        return others.get(Math.floorMod(group.stream().value() + group.partition(), others.size()))
                .id();
    }

    /**
     * Returns the node for counts of leaders. A restarted node keeps its share, as in the balancer.
     */
    public static NodeId countedLeader(MetadataView view, ControlGroup group) {
        return !group.isDormant() || view.isUp(group.leader())
                ? group.leader()
                : contact(view, group);
    }

    /** Returns true if the partition is vacant, and too few replicas are up for a new term. */
    public static boolean isStuck(MetadataView view, ControlGroup group) {
        return isVacant(view, group)
                && group.replicas().stream().filter(view::isUp).count()
                        <= group.replicas().size() / 2;
    }
}
