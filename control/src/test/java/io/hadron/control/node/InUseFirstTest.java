package io.hadron.control.node;

import static io.hadron.control.node.TestNode.OTHER;
import static io.hadron.control.node.TestNode.SELF;
import static io.hadron.control.node.TestNode.apply;
import static io.hadron.control.node.TestNode.started;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.PeerPort;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.SteppedShard;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.core.model.Tombstone;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.TermIndex;
import io.hadron.proto.batch.ControlBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node has started with more groups than it opens at once. Each slice opens one partition. */
class InUseFirstTest {
    private static final QualifiedName ORDERS = QualifiedName.parse("default/orders");
    private static final int PARTITIONS = 8;
    private static final int LAST = PARTITIONS - 1;
    private static final long SLICE_MS = 10;

    private record Sent(long group, PeerMessage message) {}

    private final List<Throwable> defects = new ArrayList<>();
    private final List<Sent> sent = new ArrayList<>();
    private final SteppedShard shard = new SteppedShard(TestNode.store(defects));
    private final Partitions partitions = new Partitions();
    private final ReplicaDirector director =
            TestNode.director(
                    shard, partitions, new Network(), new BackgroundPace(2, 1, SLICE_MS, 4));
    private MetadataState state = MetadataState.genesis();

    @BeforeEach
    void start() {
        director.expect(2);
        run(started(SELF, 1));
        run(started(OTHER, 1));
        run(
                apply(
                        "a",
                        new DesiredObject(
                                NamespaceName.DEFAULT.value(),
                                Labels.NONE,
                                NamespaceSpec.UNLIMITED,
                                Origin.NONE),
                        stream(1 << 20),
                        new DesiredObject(
                                QualifiedName.parse("default/billing"),
                                Labels.NONE,
                                GroupSpec.of(ORDERS.name()),
                                Origin.NONE)));
        run(started(SELF, 2));
    }

    @AfterEach
    void end() {
        assertThat(defects).isEmpty();
    }

    @Test
    void allOpenWithoutBeingAskedFor() {
        slices(2);
        assertThat(open()).containsExactly(0, 1);
        slices(PARTITIONS - 2);
        assertThat(partitions.logs()).hasSize(2 * PARTITIONS);
        assertThat(director.queues().isBusy()).isFalse();
    }

    @Test
    void aRequestOpensItsPartitionWithItsConsumerGroups() {
        assertThat(partitions.partition(id(LAST))).isNull();
        assertThat(partitions.consumers(group(ControlGroupKind.SCC, 4).id().value())).isNull();
        shard.pass(0);
        assertThat(open()).containsExactly(4, LAST);
        assertThat(partitions.logs()).hasSize(4);
    }

    @Test
    void aLeaderGetsNoAnswerBeforeTheReplicaIsOpenAndNeedNotAskAgain() throws Exception {
        director.queues()
                .received(
                        OTHER, id(LAST), new PeerMessage.FenceRequest(data(LAST).term(), 1), null);
        shard.pass(0);
        assertThat(sent).isEmpty();
        slices(1);
        assertThat(open()).containsExactly(LAST);
        assertThat(groupsThatSent(PeerMessage.Report.class)).containsExactly(id(LAST));
    }

    @Test
    void theQuestionsOfOneLeaderDoNotHoldUpThoseOfAnother() throws Exception {
        for (int index = 0; index < LAST; index++) {
            director.queues()
                    .received(
                            OTHER,
                            id(index),
                            new PeerMessage.FenceRequest(data(index).term(), 1),
                            null);
        }
        director.queues()
                .received(
                        new NodeId(3),
                        id(LAST),
                        new PeerMessage.FenceRequest(data(LAST).term() + 1, 1),
                        null);
        slices(1);
        assertThat(open()).containsExactly(0, LAST);
    }

    @Test
    void aReplicaOpensInItsNewestTerm() throws Exception {
        long old = data(LAST).term();
        director.queues().received(OTHER, id(LAST), new PeerMessage.FenceRequest(old, 1), null);
        lead(LAST);
        assertThat(groupsThatSent(PeerMessage.Report.class)).isEmpty();
        assertThat(groupsThatSent(PeerMessage.TermRefused.class)).containsExactly(id(LAST));
    }

    @Test
    void leadersGoFirstButOnlyFewAtATime() {
        lead(5, 6, 7);
        slices(2);
        assertThat(open()).containsExactly(5, 6);
        slices(PARTITIONS);
        assertThat(open()).hasSize(LAST).doesNotContain(7);
        shard.pass(TimeUnit.NANOSECONDS.toMillis(TermWindow.PATIENCE_NANOS));
        assertThat(open()).hasSize(PARTITIONS);
    }

    @Test
    void aPartitionInUseIsElectedAndReconnectedFirst() {
        lead(LAST);
        ReplicaLog log = Objects.requireNonNull(partitions.log(id(LAST)));
        long term = log.term();
        log.step(
                new ReplicationInput.Received(
                        OTHER, new PeerMessage.Report(term, 1, TermIndex.EMPTY, 0, 0, 0)));
        shard.execute(() -> {});
        shard.pass(0);
        log.step(new ReplicationInput.Received(OTHER, new PeerMessage.EntriesAck(term, 1, 1)));
        log.step(new ReplicationInput.EstablishedAccepted(term));
        log.append(
                new HeapPayload(ControlBatch.termStart(term, 0)),
                1,
                () -> {}); // stands for records
        slices(PARTITIONS);
        lead(0, LAST);
        assertThat(log.term()).isEqualTo(data(LAST).term());
        assertThat(groupsThatSent(PeerMessage.FenceRequest.class)).doesNotContain(id(0));
        slices(1);

        sent.clear();
        director.queues().peerChanged(OTHER, false);
        director.queues().peerChanged(OTHER, true);
        shard.pass(0);
        assertThat(groupsThatSent(PeerMessage.FenceRequest.class)).containsExactly(id(LAST));
        slices(4 * PARTITIONS);
        assertThat(sent).contains(new Sent(id(0), new PeerMessage.FenceRequest(data(0).term(), 2)));
    }

    @Test
    void aRequestReconnectsAnIdlePartitionAtOnce() {
        lead(0, LAST);
        slices(PARTITIONS);
        director.queues().peerChanged(OTHER, true);
        sent.clear();
        shard.pass(0);

        assertThat(partitions.partition(id(LAST))).isNotNull();
        shard.pass(0);

        assertThat(groupsThatSent(PeerMessage.FenceRequest.class))
                .containsExactly(id(LAST), group(ControlGroupKind.SCC, LAST).id().value());
    }

    @Test
    void aChangeOfTheStreamReachesThoseThatWait() {
        run(apply("b", stream(2 << 20)));
        slices(PARTITIONS);
        assertThat(partitions.all())
                .hasSize(PARTITIONS)
                .allMatch(partition -> partition.maxRecordBytes() == 2 << 20);
    }

    @Test
    void aReplicaThatWasDeletedWhileItWaitedStaysClosed() {
        var purge = new Tombstone.Purge(data(LAST).stream(), data(LAST).id(), SELF);
        director.onEvents(
                MetadataState.genesis(), List.of(new MetadataEvent.ReplicasLeft(List.of(purge))));
        slices(2 * PARTITIONS);
        assertThat(open()).hasSize(LAST).doesNotContain(LAST);
    }

    @Test
    void aNodeThatStopsOpensNoMore() {
        director.close();
        slices(PARTITIONS);
        assertThat(open()).isEmpty();
    }

    private static DesiredObject stream(long maxRecord) {
        var wish =
                new StreamSpec(
                        StreamType.STANDARD,
                        PARTITIONS,
                        2,
                        Retention.UNLIMITED,
                        new DataSize(maxRecord));
        return new DesiredObject(ORDERS, Labels.NONE, wish, Origin.NONE);
    }

    private void lead(int... indexes) {
        run(
                new MetadataCommand.StartTerms(
                        IntStream.of(indexes)
                                .mapToObj(index ->
                                        MetadataCommand.TermChange.leader(data(index), SELF))
                                .toList()));
    }

    private void run(MetadataCommand command) {
        Transition transition = MetadataMachine.apply(state, state.version() + 1, command);
        state = transition.state();
        director.onEvents(state, transition.events());
        shard.pass(0);
    }

    private void slices(int count) {
        for (int i = 0; i < count; i++) {
            shard.pass(SLICE_MS);
        }
    }

    private List<Integer> open() {
        return partitions.all().stream().map(each -> each.place().index()).sorted().toList();
    }

    private List<Long> groupsThatSent(Class<? extends PeerMessage> kind) {
        return sent.stream()
                .filter(each -> kind.isInstance(each.message()))
                .map(Sent::group)
                .toList();
    }

    private long id(int index) {
        return data(index).id().value();
    }

    private ControlGroup data(int index) {
        return group(ControlGroupKind.SPC, index);
    }

    private ControlGroup group(ControlGroupKind kind, int index) {
        return Objects.requireNonNull(
                state.controlGroup(kind, Objects.requireNonNull(state.stream(ORDERS)).id(), index));
    }

    private final class Network implements PeerPort {
        @Override
        public void send(NodeId to, long group, PeerMessage message, List<Payload> batches) {
            batches.forEach(Payload::release);
            sent.add(new Sent(group, message));
        }

        @Override
        public boolean isUp(NodeId peer) {
            return true;
        }
    }
}
