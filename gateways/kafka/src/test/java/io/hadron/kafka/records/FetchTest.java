package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.records.Batches.batchOf;
import static io.hadron.kafka.records.Batches.batches;
import static io.hadron.kafka.records.Batches.next;
import static io.hadron.kafka.records.Batches.offsets;
import static io.hadron.kafka.records.RawTopic.FETCH;
import static io.hadron.kafka.records.RawTopic.LATEST;
import static io.hadron.kafka.records.RawTopic.assertError;
import static io.hadron.kafka.records.RawTopic.readFrom;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Transaction;
import io.hadron.kafka.fixture.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FetchTest {
    private final TestCluster cluster = TestCluster.single();
    private final RawTopic topic = RawTopic.create(cluster, "partitions: 4");

    @AfterEach
    void close() {
        topic.close();
    }

    @Test
    void anEmptyTopicStaysEmpty() {
        for (long offset : List.of(0L, 1L)) {
            PartitionData answer =
                    topic.fetch(
                                    topic.fetching(readFrom(0, offset), readFrom(1, 0))
                                            .setMaxWaitMs(20))
                            .getFirst();
            assertThat(batches(answer)).isEmpty();
            assertThat(
                            List.of(
                                    answer.logStartOffset(),
                                    answer.lastStableOffset(),
                                    answer.highWatermark()))
                    .containsOnly(0L);
        }
        assertError(topic.fetch(2).errorCode(), Errors.OFFSET_OUT_OF_RANGE);
        assertError(topic.fetch(-1).errorCode(), Errors.OFFSET_OUT_OF_RANGE);
    }

    @Test
    void everyVersionCarriesRecordsAndNeverNull() {
        topic.append(0, batchOf("a", "b".repeat(5_000)));
        FetchRequestData request =
                topic.fetching(
                        readFrom(0, 0),
                        readFrom(1, 0),
                        readFrom(2, 99),
                        readFrom(9, 0),
                        readFrom(0, 0));
        request.topics().getFirst().setTopicId(topic.id());
        for (int version = 4; version <= 16; version++) {
            topic.client().send(request, version);
            List<PartitionData> answers = topic.fetched();
            assertThat(offsets(answers.getFirst())).containsExactly(1L, 2L);
            assertThat(answers)
                    .extracting(it -> Errors.forCode(it.errorCode()))
                    .containsExactly(
                            Errors.NONE,
                            Errors.NONE,
                            Errors.OFFSET_OUT_OF_RANGE,
                            Errors.UNKNOWN_TOPIC_OR_PARTITION);
            assertThat(answers).allMatch(it -> it.records() != null);
        }
        FetchResponseData inSession =
                topic.client().call(request.setSessionId(5).setSessionEpoch(1), FETCH);
        assertError(inSession.errorCode(), Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    @Test
    void theWaitEndsWhenAllShardsTogetherHaveTheMinimum() {
        try (RawTopic reader = new RawTopic(cluster.raw(1), topic.name())) {
            reader.client()
                    .send(
                            topic.fetching(
                                            readFrom(0, 0),
                                            readFrom(1, 0),
                                            readFrom(2, 0),
                                            readFrom(3, 0))
                                    .setMinBytes(5_000)
                                    .setMaxWaitMs(60_000),
                            FETCH);
            for (int partition : List.of(3, 2, 3, 1, 0)) {
                topic.append(partition, batchOf("a".repeat(1_000)));
            }
            assertThat(reader.fetched())
                    .extracting(it -> offsets(it).size())
                    .containsExactly(1, 1, 1, 2);
        }
    }

    @Test
    void anErrorEndsTheWait() throws IOException {
        topic.client().socket().setSoTimeout(55_000);
        List<PartitionData> answers =
                topic.fetch(topic.fetching(readFrom(0, 0), readFrom(1, 99)).setMaxWaitMs(60_000));
        assertError(answers.getLast().errorCode(), Errors.OFFSET_OUT_OF_RANGE);
    }

    @Test
    void onlyTheFirstBatchInTheOrderOfTheRequestExceedsTheLimit() {
        for (int i = 0; i < 6; i++) {
            topic.append(i % 3, batchOf("a".repeat(1_000)));
        }
        for (int first = 0; first < 3; first++) {
            FetchRequestData request =
                    topic.fetching(
                            readFrom(3, 0),
                            readFrom(first, 0),
                            readFrom((first + 1) % 3, 0),
                            readFrom((first + 2) % 3, 0));
            assertThat(topic.fetch(request.setMaxBytes(0)))
                    .extracting(it -> batches(it).size())
                    .containsExactly(0, 1, 0, 0);
        }
    }

    @Test
    void theEpochIsCheckedBeforeTheRange() {
        int epoch = topic.list(LATEST).leaderEpoch();
        assertThat(List.of(epoch - 1, epoch, epoch + 1))
                .extracting(asked ->
                        Errors.forCode(
                                topic.fetch(
                                                topic.fetching(
                                                        readFrom(0, 99)
                                                                .setCurrentLeaderEpoch(asked)))
                                        .getFirst()
                                        .errorCode()))
                .containsExactly(
                        Errors.FENCED_LEADER_EPOCH,
                        Errors.OFFSET_OUT_OF_RANGE,
                        Errors.UNKNOWN_LEADER_EPOCH);
    }

    @Test
    void anOpenNativeTransactionStopsBothIsolationLevels() {
        topic.append(0, batchOf("before"));
        try (Transaction open = cluster.hadron().begin(Duration.ofMinutes(5))) {
            open.publish(topic.name(), Event.record("k", "inside").partition(0));
            until(() -> topic.list(LATEST).offset() == 3);
            topic.append(0, batchOf("behind"));

            assertThat(offsets(topic.fetch(0))).containsExactly(1L);
            assertThat(batches(topic.fetch(2))).isEmpty();
            assertThat(offsets(topic.fetchCommitted(0))).containsExactly(1L);
            topic.client()
                    .send(
                            topic.fetching(readFrom(0, 2))
                                    .setIsolationLevel((byte) 1)
                                    .setMaxWaitMs(60_000),
                            FETCH);
            open.commit();
        }
        PartitionData answer = topic.fetched().getFirst();
        assertThat(offsets(answer)).containsExactly(2L, 3L);
        assertThat(next(answer)).isEqualTo(5);
    }

    @Test
    void kafkasTransactionIsReadUncommittedWhileOpenAndStallsNobodyOnceAborted() {
        Map<String, Object> config = cluster.clientConfig();
        config.putAll(Map.of("transactional.id", topic.name(), "transaction.timeout.ms", 300_000));
        try (var producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int i = 0; i < 5; i++) {
                var _ =
                        producer.send(
                                new ProducerRecord<>(topic.name(), 0, null, "a".repeat(20_000)));
            }
            producer.flush();

            assertThat(topic.list(LATEST).offset()).isEqualTo(6);
            assertThat(topic.list(LATEST, IsolationLevel.READ_COMMITTED).offset()).isEqualTo(1);
            assertThat(topic.list(0, IsolationLevel.READ_COMMITTED).offset()).isEqualTo(-1);
            assertThat(offsets(topic.fetch(0))).hasSize(5);
            assertThat(offsets(topic.fetchCommitted(0))).isEmpty();
            producer.abortTransaction();
        }
        until(() -> topic.fetch(0).lastStableOffset() == 7);
        FetchRequestData small = topic.fetching(readFrom(0, 0)).setMaxBytes(100);
        assertThat(offsets(topic.fetch(small).getFirst())).isEmpty();
        assertThat(next(topic.fetch(small).getFirst())).isEqualTo(7);
        assertThat(topic.list(0).offset()).isEqualTo(-1);

        topic.append(0, batchOf("behind"));
        assertThat(offsets(topic.fetch(small).getFirst())).containsExactly(7L);
        assertThat(topic.list(0).offset()).isEqualTo(7);
    }
}
