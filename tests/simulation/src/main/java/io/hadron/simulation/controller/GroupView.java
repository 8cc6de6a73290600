package io.hadron.simulation.controller;

import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicaSet;
import java.util.List;

/**
 * A control group, as the controller knows it.
 *
 * @param ready learners that were reported as caught up in the current term
 * @param established the last established term; 0 = none
 * @param establishedReplicas the replica set from which the next term recovers
 * @param leaving nodes that must still delete their data
 */
public record GroupView(
        long term,
        NodeId leader,
        Members members,
        List<NodeId> ready,
        long established,
        ReplicaSet establishedReplicas,
        List<NodeId> leaving) {

    /**
     * The nodes that hold the log.
     *
     * @param learners replicas that do not count toward majorities: new ones, and those that lost
     *     data
     */
    public record Members(ReplicaSet replicas, ReplicaSet learners) {}

    public ReplicaSet replicas() {
        return members.replicas();
    }

    public ReplicaSet learners() {
        return members.learners();
    }

    /** Whether the node must keep the group's data. */
    public boolean isHeldBy(NodeId node) {
        return replicas().contains(node)
                || learners().contains(node)
                || establishedReplicas.contains(node);
    }

    /**
     * The nodes that may lead the next term: members of both replica sets that are not learners.
     */
    public List<NodeId> candidates() {
        ReplicaSet base = established == 0 ? replicas() : establishedReplicas;
        return replicas().members().stream()
                .filter(n -> base.contains(n) && !learners().contains(n))
                .toList();
    }

    public boolean isEstablished() {
        return established == term;
    }
}
