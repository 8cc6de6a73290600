package io.hadron.control.log;

import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicationInput.Designated;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The other nodes that have, or are getting, a copy of a log. Shard thread only. */
final class OtherReplicas {
    /** Sorted. A list takes less heap than a set, and each idle partition has one. */
    private List<NodeId> nodes = List.of();

    /** Adopts the nodes of a designation, after it has passed each new one to {@code joining}. */
    void update(Designated designation, NodeId self, Consumer<NodeId> joining) {
        Set<NodeId> now = new TreeSet<>(designation.replicas().members());
        now.addAll(designation.learners().members());
        now.addAll(designation.establishedReplicas().members());
        now.remove(self);
        for (NodeId node : now) {
            if (!nodes.contains(node)) {
                joining.accept(node);
            }
        }
        nodes = List.copyOf(now);
    }

    List<NodeId> nodes() {
        return nodes;
    }

    boolean contains(NodeId node) {
        return nodes.contains(node);
    }

    int size() {
        return nodes.size();
    }

    boolean isEmpty() {
        return nodes.isEmpty();
    }
}
