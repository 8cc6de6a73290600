package io.hadron.core.cluster.controller;

import io.hadron.core.model.NodeId;

/**
 * A member of the cluster controller, as this node knows it.
 *
 * @param address {@code host:port} of the member's controller
 * @param leader whether the member leads the controller
 * @param lag the number of committed log entries that the member lacks; -1 if unknown. In a large
 *     cluster, only the leader keeps it up to date
 */
public record ControllerMember(
        NodeId node, String address, MemberRole role, boolean leader, long lag) {
    public enum MemberRole {
        /** Votes in elections, and counts for commits. */
        VOTER,
        /** Gets all entries, but does not vote. */
        LISTENER
    }
}
