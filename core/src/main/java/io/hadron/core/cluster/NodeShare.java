package io.hadron.core.cluster;

import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;

/**
 * A node's part of the cluster.
 *
 * @param held control groups whose data the node must keep
 * @param replicas partitions of whose current set the node is a member
 * @param leaders partitions that the node leads
 */
public record NodeShare(int held, int replicas, int leaders) {
    public static final NodeShare NONE = new NodeShare(0, 0, 0);

    /** This share with a control group added (1) or taken away (-1). */
    public NodeShare plus(int sign, ControlGroup group, NodeId node) {
        int partitions = group.kind() == ControlGroupKind.SPC ? sign : 0;
        return new NodeShare(
                held + (group.isHeldBy(node) ? sign : 0),
                replicas + (group.replicas().contains(node) ? partitions : 0),
                leaders + (group.leader().equals(node) ? partitions : 0));
    }
}
