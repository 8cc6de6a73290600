package io.hadron.simulation.controller;

import io.hadron.core.model.NodeId;
import java.util.SortedMap;

/**
 * The controller's view of replica placement.
 *
 * @param groups control groups by id
 * @param sessions the latest registered process of each node
 */
public record ControllerView(
        SortedMap<Long, GroupView> groups, SortedMap<NodeId, NodeSession> sessions) {

    /** A registered process, and the incarnation of its store. */
    public record NodeSession(long session, long incarnation) {}

    public GroupView group(long group) {
        GroupView view = groups.get(group);
        if (view == null) {
            throw new IllegalArgumentException("no group " + group);
        }
        return view;
    }
}
