package io.hadron.core.cluster.controller;

import static io.hadron.core.cluster.controller.VoterChanges.CALM_MS;
import static io.hadron.core.cluster.controller.VoterChanges.REPLACE_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.controller.ControllerMember.MemberRole;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Nodes 1 to 3 vote, node 1 leads, node 4 listens. Nodes 1 and 2 share a zone. */
class VoterChangesTest {
    private final VoterChanges changes = new VoterChanges();
    private final List<NodeInfo> nodes = new ArrayList<>();
    private final List<ControllerMember> members = new ArrayList<>();

    VoterChangesTest() {
        for (int id = 1; id <= 4; id++) {
            NodeId node = new NodeId(id);
            NodeProfile profile =
                    NodeProfile.of("host:1")
                            .withProperties(Map.of("zone", id == 2 ? "z1" : "z" + id));
            nodes.add(
                    new NodeInfo(
                            node,
                            profile,
                            new UUID(0, id),
                            1,
                            1,
                            0,
                            NodeState.UP,
                            NodeMode.ACTIVE,
                            Collections.emptySortedMap()));
            MemberRole role = id < 4 ? MemberRole.VOTER : MemberRole.LISTENER;
            members.add(new ControllerMember(node, "", role, id == 1, 0));
        }
    }

    private @Nullable VoterStep next(long nowMs) {
        changes.observe(nodes, nowMs);
        return changes.next(nodes, members, nowMs);
    }

    private void node(int id, NodeState state) {
        nodes.set(id - 1, nodes.get(id - 1).withState(state));
    }

    @Test
    void aVoterThatIsDownForLongIsReplaced() {
        assertThat(next(0)).isNull();
        node(3, NodeState.DOWN);
        assertThat(next(1_000)).isNull();
        assertThat(next(1_000 + REPLACE_MS)).isNull();
        assertThat(next(1_001 + REPLACE_MS)).isEqualTo(new VoterStep.Demote(new NodeId(3)));
    }

    @Test
    void aVoterThatReturnsGetsTheWholeTimeAgain() {
        node(3, NodeState.DOWN);
        next(0);
        node(3, NodeState.UP);
        next(REPLACE_MS);
        node(3, NodeState.DOWN);
        assertThat(next(REPLACE_MS + 1)).isNull();
        changes.clear();
        assertThat(next(3 * REPLACE_MS)).as("forgotten").isNull();
    }

    @Test
    void votersAreSpreadOverZonesWhenNoNodeHasComeOrGoneForLong() {
        next(0);
        assertThat(next(CALM_MS)).isNull();
        assertThat(next(CALM_MS + 1)).isEqualTo(new VoterStep.Promote(new NodeId(4)));
        node(4, NodeState.DOWN);
        next(CALM_MS + 2);
        node(4, NodeState.UP);
        assertThat(next(CALM_MS + 3)).isNull();
    }
}
