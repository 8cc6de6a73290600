package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.ReadResult;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage.Entries;
import io.hadron.core.replication.ReplicaSet;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Learners, repairs and state copies of a compacted log. */
class CopiedLogTest {
    private static final Duration LONG = Trio.TOMBSTONES.multipliedBy(10);
    private static final ReplicaSet THIRD = ReplicaSet.of(new NodeId(3));

    private final Trio trio = new Trio();
    private final TrioClient client = new TrioClient(trio);

    @Test
    void aLearnerWhoseLeaderChangesHalfwayKeepsDeletionsAndOutcomes() {
        trio.node(1).cleans = false;
        client.publish("a=1", "b=1", "c=1");
        long kept = client.intent(1, "b=2");
        long half = client.intent(2, "c=2") + 1;
        trio.lead(1); // no message has entries of two terms
        client.decide(1, List.of(kept));
        client.decide(2, List.of());
        long tombstone = client.publish("a");

        trio.members = ReplicaSet.of(new NodeId(1), new NodeId(2));
        trio.learners = THIRD;
        trio.loses =
                (to, message) -> to == 3 && message instanceof Entries sent && sent.end() > half;
        trio.refill(3);
        trio.node(1).cleans = true;
        trio.lead(2);
        trio.pass(LONG);
        assertThat(client.records(3)).contains("1 a=1", "4 b=2", "5 c=2");
        assertThat(client.records(2)).containsExactly("3 c=1", "4 b=2", tombstone + " a");

        trio.loses = (_, _) -> false;
        trio.pass(LONG);
        letTheLearnerLead();
        trio.up
                .keySet()
                .forEach(id -> assertThat(client.records(id)).containsExactly("3 c=1", "4 b=2"));
        assertThat(trio.leader().intents().isDropped(kept)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aDamagedGapOrThinnedBatchIsRepaired(long offset) {
        client.publish("a=1");
        client.publish("a=2");
        client.publish("a=3", "b=1", "c=1");
        client.publish("a=4", "c");
        trio.pass(LONG);
        assertThat(trio.disks.get(2).flipBit(Trio.GROUP, offset, 500)).isTrue();
        trio.node(3).partition.read(offset, 1, _ -> {});
        trio.settle();
        assertThat(trio.askedForRepair).containsOnly(3);

        trio.learners = THIRD;
        trio.refill(3);
        letTheLearnerLead();
        assertThat(client.records(3)).containsExactly("4 b=1", "6 a=4");
        long last = client.publish("b=2");
        trio.pass(LONG);
        assertThat(client.records(3)).containsExactly("6 a=4", last + " b=2");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aRepairDiscardsThePassUnderWay(int steps) {
        Trio.Node node = pausedAfter(steps);
        List<String> before = client.records(3);
        node.steps.remove().run();
        node.partition.log().damaged(new ReadResult.Damaged(1, "a wrong checksum"));
        node.cleans = true;
        trio.settle();
        assertThat(client.records(3)).isEqualTo(before);
        assertThat(node.partition.compaction().compactedTo()).isLessThanOrEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aStateCopyDiscardsThePassUnderWay(int steps) {
        Trio.Node node = pausedAfter(steps);
        trio.loses = (to, _) -> to == 3;
        client.publish("a=3");
        long start = client.publish("a=4", "a=5");
        trio.leader().trim(start, _ -> {});
        trio.settle();
        trio.loses = (_, _) -> false;
        trio.lead(1);
        long passes = node.cleaner.passes();
        node.cleans = true;
        trio.settle();
        assertThat(node.cleaner.passes()).isEqualTo(passes);
        assertThat(node.partition.compaction().compactedTo()).isZero();
        trio.pass(LONG);
        assertThat(client.records(3)).containsExactly(start + 1 + " a=5");
    }

    private Trio.Node pausedAfter(int steps) {
        Trio.Node node = trio.node(3);
        node.cleans = false;
        client.publish("a=1", "a=2");
        trio.pass(LONG);
        for (int i = 0; i < steps; i++) {
            node.steps.remove().run();
            trio.settle();
        }
        return node;
    }

    private void letTheLearnerLead() {
        trio.members = Trio.ALL;
        trio.learners = ReplicaSet.NONE;
        trio.lead(3);
    }
}
