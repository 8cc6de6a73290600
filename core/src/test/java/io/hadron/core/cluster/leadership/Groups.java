package io.hadron.core.cluster.leadership;

import io.hadron.core.cluster.MetadataCommand.NodeStarted;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** Metadata with nodes that are up and control groups in any state. */
final class Groups {
    static final NodeId ONE = new NodeId(1);
    static final NodeId TWO = new NodeId(2);
    static final NodeId THREE = new NodeId(3);

    private Groups() {}

    /** A group of the first partition in term 7, which node 1 leads; the last set was of term 6. */
    static ControlGroup group(
            ControlGroupKind kind, long id, List<NodeId> members, List<NodeId> established) {
        return new ControlGroup(
                new ControlGroupId(id),
                kind,
                new ObjectId(3),
                0,
                members,
                ONE,
                7,
                6,
                established,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null,
                0,
                null,
                List.of());
    }

    /** Nodes 1 to {@code nodes} are up. */
    static MetadataState state(int nodes, ControlGroup... groups) {
        MetadataState state = MetadataState.genesis();
        for (int node = 1; node <= nodes; node++) {
            NodeStarted started =
                    new NodeStarted(
                            new UUID(1, 1), new NodeId(node), "host:1", new UUID(2, node), 1, 1);
            state = MetadataMachine.apply(state, state.version() + 1, started).state();
        }
        List<StateEntry> entries = new ArrayList<>(state.entries());
        Arrays.stream(groups).map(StateEntry.ControlGroupEntry::new).forEach(entries::add);
        return MetadataState.load(entries, state.version());
    }
}
