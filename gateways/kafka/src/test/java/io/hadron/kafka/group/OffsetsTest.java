package io.hadron.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.kafka.fixture.TestCluster;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OffsetsTest {
    private final TestCluster cluster = TestCluster.single();
    private final RawGroup group = new RawGroup(cluster);
    private final String topic = cluster.newTopic(2);

    @Test
    void allVersionsCommitAndFetch() {
        for (int version = 1; version <= 7; version++) {
            assertThat(group.errors(group.commitOf(topic, 0, version), version + 1))
                    .containsOnly(Errors.NONE);
            OffsetFetchResponse answer = group.call(group.fetchOf(topic), version);
            assertThat(answer.data().topics().getFirst().partitions().getFirst().committedOffset())
                    .isEqualTo(version);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "polygenelubricants", "nowhere..a b/ü", "zzzzzz"})
    void anyTextIsAnId(String id) {
        RawGroup odd = new RawGroup(cluster, id, "");
        odd.commit(topic, 1, 7);
        assertThat(odd.offsets()).containsEntry(topic + "/1", 7L);
        assertThat(KafkaGroupStream.partitionOf(id)).isEqualTo(Utils.abs(id.hashCode()) % 12);
    }

    @Test
    void refusesUnknownPartitionsAndGenerations() {
        for (var request :
                List.of(
                        group.commitOf(topic, 2, 1),
                        group.commitOf(topic, -1, 1),
                        group.commitOf("absent", 0, 1),
                        group.commitOf("_hadron..kafka-groups", 0, 1))) {
            TestCluster.until(() ->
                    group.errors(request, 9).equals(Set.of(Errors.UNKNOWN_TOPIC_OR_PARTITION)));
        }
        assertThat(group.errors(group.commitOf(topic, 0, 1).setGenerationIdOrMemberEpoch(3), 8))
                .containsOnly(Errors.ILLEGAL_GENERATION);
        assertThat(group.errors(new FindCoordinatorRequestData().setKeyType((byte) 9), 3))
                .containsOnly(Errors.INVALID_REQUEST);
        assertThat(group.offsets()).isEmpty();
    }

    @Test
    void topicThatIsMadeAgainHasNoOffsets() throws Exception {
        group.commit(topic, 0, 5);
        cluster.admin().deleteTopics(List.of(topic)).all().get();
        cluster.apply("{kind: Stream, metadata: {name: " + topic + "}}");
        assertThat(group.offsets()).isEmpty();
    }

    @Test
    void toolsListAndDelete() throws Exception {
        group.commit(topic, 0, 5);
        group.commit(topic, 1, 6);
        assertThat(cluster.admin().listGroups().all().get())
                .anyMatch(listed -> listed.groupId().equals(group.id()));
        cluster.admin()
                .deleteConsumerGroupOffsets(group.id(), Set.of(new TopicPartition(topic, 0)))
                .all()
                .get();
        assertThat(group.offsets()).isEqualTo(Map.of(topic + "/1", 6L));
        cluster.admin().deleteConsumerGroups(List.of(group.id())).all().get();
        assertThat(group.offsets()).isEmpty();
        assertThat(group.errors(new DescribeGroupsRequestData().setGroups(List.of(group.id())), 6))
                .containsOnly(Errors.GROUP_ID_NOT_FOUND);
    }

    @Test
    void transactionalOffsetsCountOnlyAfterTheCommit() {
        try (var producer = new OffsetProducer(group, topic)) {
            producer.begin(5);
            assertThat(group.offsets()).isEmpty();
            assertThat(producer.isPending()).isTrue();
            producer.end(true);
            producer.begin(9);
            producer.end(false);
            assertThat(group.offsets()).isEqualTo(Map.of(topic + "/0", 5L));
        }
    }

    @Test
    void offsetsOutsideATransactionAreRefused() throws Exception {
        try (var producer = new OffsetProducer(group, topic)) {
            producer.begin(5);
            producer.end(true);
            var state =
                    cluster.admin()
                            .describeTransactions(List.of(producer.id))
                            .description(producer.id)
                            .get();
            var partition = new TxnOffsetCommitRequestPartition().setCommittedOffset(6);
            var request =
                    new TxnOffsetCommitRequestData()
                            .setGroupId(group.id())
                            .setTransactionalId(producer.id)
                            .setProducerId(state.producerId())
                            .setProducerEpoch((short) state.producerEpoch())
                            .setTopics(
                                    List.of(
                                            new TxnOffsetCommitRequestTopic()
                                                    .setName(topic)
                                                    .setPartitions(List.of(partition))));
            assertThat(group.errors(request, 3)).containsOnly(Errors.INVALID_TXN_STATE);
            assertThat(
                            group.errors(
                                    request.setProducerEpoch((short) (state.producerEpoch() - 1)),
                                    5))
                    .containsOnly(Errors.INVALID_PRODUCER_EPOCH);
            assertThat(group.errors(request.setProducerId(-1).setProducerEpoch((short) -1), 5))
                    .containsOnly(Errors.INVALID_PRODUCER_ID_MAPPING);
            assertThat(producer.isPending()).isFalse();
        }
    }

    @Test
    void repeatedPartitionsFillNeitherHeapNorAnswer() {
        RawGroup wordy = new RawGroup(cluster, "x".repeat(30_000), "");
        var commit = wordy.commitOf(topic, 0, 1);
        commit.topics()
                .getFirst()
                .setPartitions(Collections.nCopies(1_000, new OffsetCommitRequestPartition()));
        assertThat(wordy.errors(commit, 9)).containsOnly(Errors.INVALID_COMMIT_OFFSET_SIZE);

        var fetch = group.fetchOf(topic);
        fetch.topics().getFirst().setPartitionIndexes(List.of(0, 0, 1));
        assertThat(
                        group.<OffsetFetchResponse>call(fetch, 7)
                                .data()
                                .topics()
                                .getFirst()
                                .partitions())
                .hasSize(2);
    }
}
