package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StreamSpec;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.PartitionInfo;
import io.hadron.proto.wire.WatchRequest;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.node.StartedNodes;
import io.hadron.server.session.RecordingFeed;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataWatchesTest {
    private static final String STREAM = "default/orders";

    private final MetadataState before = withPartitions(StartedNodes.of(List.of(new NodeId(1))), 1);
    private MetadataState after = withPartitions(before, 2);
    private final MetadataWatches watches =
            new MetadataWatches(
                    new ClusterAnswers(this::read, new FreshMetadata(() -> null), 1_000),
                    Runnable::run);
    private int readsUntilChange = Integer.MAX_VALUE;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aWatcherLearnsOfAChangeWhileAnotherOneBegins(int reads) throws Exception {
        RecordingFeed<MetadataResponse, MetadataResponse> first = new RecordingFeed<>();
        watch(first);

        readsUntilChange = reads;
        watch(new RecordingFeed<>());
        readsUntilChange = 0;
        watches.changed();

        assertThat(pushedPartitions(first)).containsExactly(1);
    }

    /** No watch exists yet when the change is announced, so the announcement is ignored. */
    @Test
    void theFirstWatcherLearnsOfAChangeWhileItBegins() throws Exception {
        RecordingFeed<MetadataResponse, MetadataResponse> first = new RecordingFeed<>();
        readsUntilChange = 2;

        watch(first);

        assertThat(pushedPartitions(first)).containsExactly(1);
    }

    @Test
    void onlyOlderClientsGetAnUnchangedListOfNodes() throws Exception {
        RecordingFeed<MetadataResponse, MetadataResponse> older = new RecordingFeed<>();
        RecordingFeed<MetadataResponse, MetadataResponse> newer = new RecordingFeed<>();
        watch(older);
        watch(newer, true);
        readsUntilChange = 0;
        watches.changed();
        run(new MetadataCommand.AllocateProducerIds(1));
        run(
                new MetadataCommand.NodeStarted(
                        after.clusterId(), new NodeId(2), "localhost:2", new UUID(7, 7), 1, 0));

        assertThat(older.pushes).extracting(MetadataResponse::getNodesCount).containsExactly(1, 2);
        assertThat(newer.pushes).extracting(MetadataResponse::getNodesCount).containsExactly(0, 2);
        assertThat(pushedPartitions(newer)).containsExactly(1);
    }

    @Test
    void aLeaderThatGoesAndReturnsWithinItsTermIsNews() throws Exception {
        RecordingFeed<MetadataResponse, MetadataResponse> feed = new RecordingFeed<>();
        readsUntilChange = 0;
        watch(feed, true);
        run(
                new MetadataCommand.NodesLost(
                        List.of(new MetadataCommand.LostNode(new NodeId(1), 1)), List.of()));
        run(new MetadataCommand.NodeReachable(new NodeId(1), 1));

        assertThat(feed.pushes)
                .flatExtracting(push -> push.getStreams(0).getPartitionsList())
                .extracting(PartitionInfo::getLeader)
                .containsExactly("", "", "1", "1");
    }

    private void run(MetadataCommand command) {
        after = MetadataMachine.apply(after, after.version() + 1, command).state();
        watches.changed();
    }

    private static List<Integer> pushedPartitions(
            RecordingFeed<MetadataResponse, MetadataResponse> feed) {
        return feed.pushes.stream()
                .flatMap(push -> push.getStreams(0).getPartitionsList().stream())
                .map(PartitionInfo::getIndex)
                .toList();
    }

    private MetadataView read() {
        return readsUntilChange-- > 0 ? before : after;
    }

    private static MetadataState withPartitions(MetadataState state, int partitions) {
        StreamSpec wish = StreamSpec.standard().withPartitions(partitions);
        DesiredObject stream =
                new DesiredObject(QualifiedName.parse(STREAM), Labels.NONE, wish, Origin.NONE);
        ChangeSet changes =
                ChangeSet.apply("r" + partitions, List.of(stream), ChangeSet.Options.NONE);
        return MetadataMachine.apply(state, state.version() + 1, ApplyChangeSet.of(changes, 2_000))
                .state();
    }

    private void watch(RecordingFeed<MetadataResponse, MetadataResponse> feed)
            throws RequestFailure {
        watch(feed, false);
    }

    private void watch(
            RecordingFeed<MetadataResponse, MetadataResponse> feed, boolean omitSameNodes)
            throws RequestFailure {
        watches.watch(
                WatchRequest.newBuilder().setStream(STREAM).setOmitSameNodes(omitSameNodes).build(),
                new ClientChannel<>(new Channels(), 1, "TEST", Needs.EVERY_CALLER, feed));
    }
}
