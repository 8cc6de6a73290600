package io.hadron.server.node;

import io.hadron.control.node.ReplicaDirector;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.ControllerListener;
import io.hadron.raft.LeaderDuty;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.cluster.ClusterMember;
import java.util.List;

/** Passes the cluster controller's events to the parts of the node. */
record NodeEvents(
        ReplicaDirector director, ServingWaiter watch, ClusterMember member, LevelWatch level)
        implements ControllerListener, LeaderDuty {
    @Override
    public void onOpened(MetadataView state) {
        level.changed(state);
        director.onOpened(state);
        member.changed(state);
    }

    @Override
    public void onEvents(MetadataView state, List<MetadataEvent> events) {
        level.changed(state);
        director.onEvents(state, events);
        watch.changed();
        member.changed(state);
    }

    @Override
    public void onReplaced(MetadataView state) {
        onOpened(state);
        watch.changed();
    }

    @Override
    public void begin() {
        member.leads();
    }

    @Override
    public void end() {}
}
