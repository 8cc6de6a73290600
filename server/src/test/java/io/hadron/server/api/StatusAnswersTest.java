package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.placement.Rebalancer;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StreamSpec;
import io.hadron.proto.wire.NodeGroup;
import io.hadron.proto.wire.NodeGroupsRequest;
import io.hadron.proto.wire.NodeGroupsResponse;
import io.hadron.proto.wire.NodeStatus;
import io.hadron.proto.wire.StatusResponse;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.cluster.ClusterSight;
import io.hadron.server.cluster.ControllerMembership;
import io.hadron.server.node.StartedNodes;
import io.hadron.server.peer.PeerVersions;
import io.hadron.server.topic.TopicPeers;
import io.hadron.server.topic.TopicRouter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What operators are shown of replicas that take no part any more. */
class StatusAnswersTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final long GROUP = 44;

    /** Node 2 says that its replica of the group has stopped. */
    private static final ClusterSight SIGHT =
            new ClusterSight() {
                @Override
                public Map<NodeId, Set<Long>> stopped() {
                    return Map.of(ONE, Set.of(), TWO, Set.of(GROUP));
                }

                @Override
                public List<MetadataCommand> plan(MetadataView view, Rebalancer.Limits limits) {
                    return List.of();
                }
            };

    private static StateEntry group(long id, int partition) {
        return group(id, partition, ControlGroupKind.SPC);
    }

    private static StateEntry group(long id, int partition, ControlGroupKind kind) {
        return new StateEntry.ControlGroupEntry(
                new ControlGroup(
                        new ControlGroupId(id),
                        kind,
                        new ObjectId(3),
                        partition,
                        List.of(ONE, TWO),
                        ONE,
                        7,
                        7,
                        List.of(ONE, TWO),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        null,
                        0,
                        null,
                        List.of()));
    }

    private static MetadataState state() {
        MetadataState state = StartedNodes.of(List.of(ONE, TWO));
        List<StateEntry> entries = new ArrayList<>(state.entries());
        entries.add(group(GROUP, 0));
        return MetadataState.load(entries, state.version());
    }

    private static StatusResponse status(MetadataView view) {
        return answers().status(view);
    }

    private static StatusAnswers answers() {
        return answers(SIGHT);
    }

    private static StatusAnswers answers(ClusterSight sight) {
        return new StatusAnswers(
                new Api.Node(
                        ONE,
                        "1",
                        command ->
                                CompletableFuture.completedFuture(
                                        new SubmitResult.Unavailable("nobody")),
                        () -> null,
                        new ControllerMembership(
                                null,
                                true,
                                PeerVersions.of("1"),
                                () -> {
                                    throw new IllegalStateException();
                                },
                                () -> null),
                        sight,
                        new TopicRouter(
                                new TopicPeers(ONE, MetadataState::genesis, (_, _) -> {}))));
    }

    @Test
    void aStoppedReplicaIsCountedAndMissing() {
        StatusResponse status = status(state());
        assertThat(status.getNodesList()).extracting(NodeStatus::getStopped).containsExactly(0, 1);
        assertThat(status.getGroups().getUnderReplicated()).isEqualTo(1);
        assertThat(status.getGroups().getUnavailable()).isZero();
        assertThat(status.getGroups().getLeaderless()).isZero();
        assertThat(status.getGroups().getTroubles(0).getState()).isEqualTo("under-replicated");
        assertThat(status.getGroups().getTroubles(0).getMissingList()).containsExactly("2");
    }

    /** As above, and node 2 is down. */
    private static MetadataState withoutTwo() {
        MetadataState state = state();
        List<StateEntry> entries = new ArrayList<>(state.entries());
        NodeInfo two = Objects.requireNonNull(state.node(TWO));
        entries.replaceAll(entry ->
                entry.equals(new StateEntry.NodeEntry(two))
                        ? new StateEntry.NodeEntry(two.withState(NodeState.DOWN))
                        : entry);
        return MetadataState.load(entries, state.version());
    }

    @Test
    void aNodeWithTheOnlyCopyThatIsUpIsMarked() {
        assertThat(status(state()).getNodesList())
                .extracting(NodeStatus::getOnlyCopies)
                .containsExactly(0, 0);
        assertThat(status(withoutTwo()).getNodesList())
                .extracting(NodeStatus::getOnlyCopies)
                .containsExactly(1, 0);
    }

    @Test
    void aSetThatCanStillGrowIsUnderReplicated() {
        assertThat(troublesOfTwoReplicas(3, ONE, TWO, new NodeId(3)))
                .containsExactly("under-replicated");
        assertThat(troublesOfTwoReplicas(2, ONE, TWO, new NodeId(3))).isEmpty();
        assertThat(troublesOfTwoReplicas(3, ONE, TWO)).as("without a node for a third").isEmpty();
    }

    private static List<String> troublesOfTwoReplicas(int wanted, NodeId... nodes) {
        List<StateEntry> entries = new ArrayList<>(StartedNodes.of(List.of(nodes)).entries());
        entries.add(group(GROUP + 1, 0));
        entries.add(
                new StateEntry.ObjectEntry(
                        new SchemaObject.StreamInfo(
                                ObjectMeta.created(new ObjectId(3), Labels.NONE, null, 0),
                                QualifiedName.of("default", "orders"),
                                StreamSpec.standard().withReplicas(wanted))));
        var counts = status(MetadataState.load(entries, 9)).getGroups();
        assertThat(counts.getUnderReplicated()).isEqualTo(counts.getTroublesCount());
        return counts.getTroublesList().stream().map(trouble -> trouble.getState()).toList();
    }

    private static List<Integer> partitions(MetadataView view, String node, String role)
            throws RequestFailure {
        return page(view, node, role, 0, 0).getGroupsList().stream()
                .map(NodeGroup::getPartition)
                .toList();
    }

    private static NodeGroupsResponse page(
            MetadataView view, String node, String role, long after, int limit)
            throws RequestFailure {
        return answers()
                .groups(
                        view,
                        NodeGroupsRequest.newBuilder()
                                .setNode(node)
                                .setRole(role)
                                .setAfter(after)
                                .setLimit(limit)
                                .build());
    }

    @Test
    void whatIsCountedOfANodeIsNamed() throws RequestFailure {
        MetadataState state = state();
        assertThat(partitions(state, "1", "leader")).containsExactly(0);
        assertThat(partitions(state, "2", "leader")).isEmpty();
        assertThat(partitions(state, "1", "stopped")).isEmpty();
        assertThat(partitions(state, "2", "stopped")).containsExactly(0);
        assertThat(partitions(state, "1", "learner")).isEmpty();
        assertThat(partitions(state, "1", "only-copy")).isEmpty();
        assertThat(partitions(withoutTwo(), "1", "only-copy")).containsExactly(0);
        assertThat(partitions(state, "1", "survivor")).isEmpty();
        assertThat(partitions(withoutTwo(), "1", "survivor")).containsExactly(0);
        assertThat(page(state, "1", "leader", 0, 0).getGroups(0).getKind()).isEqualTo("SPC");
        assertThatThrownBy(() -> partitions(state, "1", "friend"))
                .isInstanceOf(RequestFailure.class);
        assertThatThrownBy(() -> partitions(state, "9", "leader"))
                .isInstanceOf(RequestFailure.class);
    }

    @Test
    void veryManyGroupsComeInPages() throws RequestFailure {
        int count = 2 * NodeGroupsPage.MAX_PAGE + 1;
        List<StateEntry> entries = new ArrayList<>(StartedNodes.of(List.of(ONE, TWO)).entries());
        for (int i = 0; i < count; i++) {
            entries.add(group(GROUP + i, i));
        }
        MetadataState state = MetadataState.load(entries, 9);
        List<Integer> found = new ArrayList<>();
        int pages = 0;
        long after = 0;
        do {
            NodeGroupsResponse page = page(state, "1", "leader", after, Integer.MAX_VALUE);
            page.getGroupsList().forEach(group -> found.add(group.getPartition()));
            after = page.getNext();
            pages++;
        } while (after != 0);
        assertThat(pages).isEqualTo(3);
        assertThat(found).hasSize(count).doesNotHaveDuplicates();
        assertThat(page(state, "1", "leader", 0, 7).getGroupsList()).hasSize(7);
    }

    @Test
    void aFullFollowerIsMarkedAndMissing() {
        ClusterSight full =
                new ClusterSight() {
                    @Override
                    public boolean isFull(NodeId node) {
                        return node.equals(TWO);
                    }

                    @Override
                    public Map<NodeId, Set<Long>> stopped() {
                        return Map.of();
                    }

                    @Override
                    public List<MetadataCommand> plan(MetadataView view, Rebalancer.Limits limits) {
                        return List.of();
                    }
                };
        List<StateEntry> entries = new ArrayList<>(state().entries());
        entries.add(group(GROUP + 1, 0, ControlGroupKind.SCC));
        StatusResponse status = answers(full).status(MetadataState.load(entries, 9));
        assertThat(status.getGroups().getUnderReplicated()).isEqualTo(2);
        assertThat(status.getNodesList())
                .extracting(node -> node.getPropertiesOrDefault("space", ""))
                .containsExactly("", "full");
        assertThat(status.getGroups().getTroubles(0).getMissingList()).containsExactly("2");
    }
}
