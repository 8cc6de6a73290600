package io.hadron.server.node;

import io.hadron.control.node.Partitions;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * The control groups for which the start of a node waits. A group that only this node holds must be
 * served, unless it is dormant. A group with other replicas only has to be open, as the nodes may
 * be waiting for each other. Groups that this node has given up do not delay the start: an operator
 * must decide on them, and needs a running node.
 */
final class OwnGroups {
    private final NodeId self;
    private final Supplier<MetadataView> metadata;
    private final Partitions partitions;

    /** Each check goes on where the last one stopped, since a node may have 100,000 groups. */
    private final Deque<ControlGroupId> missing = new ArrayDeque<>();

    OwnGroups(NodeId self, Supplier<MetadataView> metadata, Partitions partitions) {
        this.self = self;
        this.metadata = metadata;
        this.partitions = partitions;
        metadata.get().controlGroupsOn(self).forEach(group -> missing.add(group.id()));
    }

    boolean areThere() {
        MetadataView view = metadata.get();
        while (!missing.isEmpty()) {
            ControlGroup group = view.controlGroup(missing.element());
            if (group != null && group.isHeldBy(self) && !isThere(group)) {
                return false;
            }
            missing.remove();
        }
        return true;
    }

    private boolean isThere(ControlGroup group) {
        long id = group.id().value();
        boolean alone = group.holders().equals(List.of(self)) && group.counts(self);
        return (alone && !group.isDormant())
                ? group.isEstablished() || partitions.hasGivenUp(id)
                : partitions.log(id) != null;
    }
}
