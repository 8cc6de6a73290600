package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.node.Partitions;
import io.hadron.control.session.TrafficObserver;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.placement.Rebalancer;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectRef;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.DdlResult;
import io.hadron.ddl.SourceFile;
import io.hadron.raft.ClusterController;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.cluster.ClusterSight;
import io.hadron.server.cluster.ControllerMembership;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.peer.PeerVersions;
import io.hadron.server.topic.TopicPeers;
import io.hadron.server.topic.TopicRouter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** The metadata of a small shop, and the API of a node that has none of its partitions. */
public final class Shop {
    private static final NodeId NODE = new NodeId(1);
    private static final String DOCUMENTS =
            """
            kind: Namespace
            metadata: {name: shop}
            ---
            kind: Stream
            metadata: {name: orders}
            spec: {partitions: 2}
            ---
            kind: Stream
            metadata: {name: stock}
            ---
            kind: Stream
            metadata: {name: dead}
            ---
            kind: Group
            metadata: {name: billing}
            spec: {stream: orders, deadLetter: dead}
            ---
            kind: Pipeline
            metadata: {name: fulfil}
            spec: {input: orders, stages: [{name: reserve, outputs: [{name: held, stream: stock}]}]}
            """;

    public static final MetadataState STATE = apply(newest(), DOCUMENTS);

    private Shop() {}

    private static MetadataState newest() {
        MetadataState raised =
                MetadataMachine.apply(
                                MetadataState.genesis(),
                                1,
                                new MetadataCommand.RaiseLevel(null, FeatureLevel.NEWEST, 1))
                        .state();
        NodeProfile profile =
                new NodeProfile("localhost:1", "", "", new TreeMap<>(), PeerVersions.of("1"));
        MetadataCommand started =
                new MetadataCommand.NodeStarted(
                        new UUID(1, 1), NODE, profile, new UUID(2, 1), 1, 1, true, false, 1);
        return MetadataMachine.apply(raised, 2, started).state();
    }

    public static MetadataState apply(MetadataState state, String documents) {
        DdlResult parsed =
                DdlParser.parse(
                        List.of(new SourceFile("shop.yaml", documents)), new NamespaceName("shop"));
        assertThat(parsed.problems()).isEmpty();
        ChangeSet changes = ChangeSet.apply("", parsed.documents(), ChangeSet.Options.NONE);
        var step =
                MetadataMachine.apply(
                        state, state.version() + 1, MetadataCommand.ApplyChangeSet.of(changes, 2));
        assertThat(step.outcome()).isInstanceOf(MetadataOutcome.ChangeSetApplied.class);
        return step.state();
    }

    static long id(Kind kind, String name) {
        return Objects.requireNonNull(STATE.object(new ObjectRef(kind, "shop", name))).id().value();
    }

    public static long partition(String stream, int index) {
        return STATE.controlGroupsOf(ControlGroupKind.SPC, new ObjectId(id(Kind.STREAM, stream)))
                .get(index)
                .id()
                .value();
    }

    public static Api api() {
        return api(Map.of());
    }

    static Api api(Map<String, String> settings) {
        ClusterSight sight =
                new ClusterSight() {
                    @Override
                    public Map<NodeId, Set<Long>> stopped() {
                        return Map.of();
                    }

                    @Override
                    public List<MetadataCommand> plan(MetadataView view, Rebalancer.Limits limits) {
                        return List.of();
                    }
                };
        Api.Node node =
                new Api.Node(
                        NODE,
                        "1",
                        command -> noController().submit(command),
                        Shop::noController,
                        new ControllerMembership(
                                null, true, PeerVersions.of("1"), Shop::noController, () -> null),
                        sight,
                        new TopicRouter(new TopicPeers(NODE, () -> STATE, (_, _) -> {})));
        return new Api(
                ConfigLoader.fromEnvironment(settings),
                node,
                () -> STATE,
                new Partitions(),
                new ServingWaiter(() -> STATE),
                TrafficObserver.NONE);
    }

    private static ClusterController noController() {
        throw new IllegalStateException("the shop has no cluster controller");
    }
}
