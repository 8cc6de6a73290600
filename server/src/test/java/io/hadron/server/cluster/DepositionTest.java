package io.hadron.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.node.CommandSender;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import io.hadron.raft.ClusterController;
import io.hadron.server.node.StartedNodes;
import io.hadron.server.peer.PeerNetwork;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A lost node leads more partitions than one command takes. */
class DepositionTest {
    private static final NodeId LOST = new NodeId(1);
    private static final NodeId WITHOUT_REPLICAS = new NodeId(9);
    private static final String STREAM =
            "{kind: Stream, metadata: {name: many}, spec: {partitions: 6300, replicas: 3}}";

    private MetadataState state = StartedNodes.of(List.of(LOST, new NodeId(2), new NodeId(3)));

    private boolean reconnected;

    @BeforeEach
    void createStream() {
        var documents =
                DdlParser.parse(List.of(new SourceFile("many.yaml", STREAM)), NamespaceName.DEFAULT)
                        .documents();
        apply(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("one", documents, ChangeSet.Options.NONE), 1_000));
        assertThat(led()).isEqualTo(2_100);
    }

    @Test
    void allPartitionsGetOtherLeaders() throws InterruptedException {
        depose(command -> CompletableFuture.completedFuture(apply(command)));

        assertThat(state.node(LOST)).matches(node -> !node.isUp());
        assertThat(led()).isZero();
    }

    @Test
    void aNodeThatIsBackIsNotMarkedAsDownAgain() throws InterruptedException {
        depose(command -> {
            SubmitResult result = apply(command);
            if (led() > 0) {
                apply(new MetadataCommand.NodeReachable(LOST, 1));
            }
            return CompletableFuture.completedFuture(result);
        });

        assertThat(state.node(LOST)).matches(NodeInfo::isUp);
        assertThat(led()).isEqualTo(2_100 - MetadataCommand.STEP);
    }

    @Test
    void aNodeThatReconnectsBeforeTheFirstCommandKeepsItsPartitions() throws InterruptedException {
        reconnected = true;

        depose(command -> CompletableFuture.completedFuture(apply(command)));

        assertThat(state.node(LOST)).matches(NodeInfo::isUp);
        assertThat(led()).isEqualTo(2_100);
    }

    @Test
    void aNodeThatReconnectsLaterKeepsTheRest() throws InterruptedException {
        depose(command -> {
            reconnected = true;
            return CompletableFuture.completedFuture(apply(command));
        });

        assertThat(led()).isEqualTo(2_100 - MetadataCommand.STEP);
    }

    @Test
    void aFailedCommandDoesNotHoldUpTheNext() throws InterruptedException {
        AtomicBoolean first = new AtomicBoolean(true);
        depose(command ->
                CompletableFuture.completedFuture(
                        first.getAndSet(false)
                                ? new SubmitResult.Unknown("no answer")
                                : apply(command)));

        assertThat(state.node(LOST)).matches(node -> !node.isUp());
        assertThat(led()).isEqualTo(MetadataCommand.STEP);
    }

    @Test
    void ofTwoLostNodesTheOneThatReconnectsKeepsItsPartitions() throws InterruptedException {
        NodeId other = new NodeId(2);
        reconnected = true;

        depose(
                List.of(new LostNode(LOST, 1), new LostNode(other, 1)),
                command -> CompletableFuture.completedFuture(apply(command)));

        assertThat(led()).isEqualTo(2_100);
        assertThat(state.controlGroups()).noneMatch(group -> group.leader().equals(other));
    }

    private void depose(CommandSender sender) throws InterruptedException {
        depose(List.of(new LostNode(LOST, 1)), sender);
    }

    private void depose(List<LostNode> nodes, CommandSender sender) throws InterruptedException {
        LogSurvey survey =
                new LogSurvey(
                        WITHOUT_REPLICAS, unused(PeerNetwork.class), unused(GroupTraffic.class));
        LeaderWatch watch =
                new LeaderWatch(
                        WITHOUT_REPLICAS, unused(ClusterController.class), survey, _ -> false);
        new Deposition(
                        WITHOUT_REPLICAS,
                        () -> state,
                        sender,
                        survey,
                        node -> reconnected && node.equals(LOST),
                        watch)
                .depose(nodes);
    }

    private SubmitResult apply(MetadataCommand command) {
        Transition transition = MetadataMachine.apply(state, state.version() + 1, command);
        state = transition.state();
        return new SubmitResult.Done(transition.outcome());
    }

    private long led() {
        return state.controlGroups().stream().filter(group -> group.leader().equals(LOST)).count();
    }

    private static <T> T unused(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, _) -> {
                            throw new AssertionError(method);
                        }));
    }
}
