package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.node.Partitions;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnGroupsTest {
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId OTHER = new NodeId(2);

    @Test
    void aStartingNodeWaitsForAGroupInWhichItIsOnlyALearner() {
        ControlGroup group =
                ControlGroup.created(
                                new ControlGroupId(1),
                                ControlGroupKind.SPC,
                                new ObjectId(7),
                                0,
                                List.of(OTHER))
                        .established();

        assertThat(unopened(group).areThere()).as("not held here").isTrue();
        assertThat(unopened(group.withLearners(List.of(SELF))).areThere())
                .as("held as a learner")
                .isFalse();
    }

    private static OwnGroups unopened(ControlGroup group) {
        MetadataState nodes = StartedNodes.of(List.of(SELF, OTHER));
        var editor = new MetadataEditor(nodes, nodes.version() + 1);
        editor.put(group);
        MetadataState state = editor.state();
        return new OwnGroups(SELF, () -> state, new Partitions());
    }
}
