package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.records.Batches.batchOf;
import static io.hadron.kafka.records.Batches.batches;
import static io.hadron.kafka.records.Batches.stamped;
import static io.hadron.kafka.records.RawTopic.EARLIEST;
import static io.hadron.kafka.records.RawTopic.LATEST;
import static io.hadron.kafka.records.RawTopic.assertError;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.ObjectRef;
import io.hadron.kafka.fixture.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DenseOffsetsTest {
    private static final String DENSE = "offsets: dense";

    private final TestCluster cluster = TestCluster.single();

    private static List<Long> ends(RawTopic topic) {
        return List.of(topic.list(EARLIEST).offset(), topic.list(LATEST).offset());
    }

    @Test
    void theFirstRecordHasOffsetZeroAlsoForItsRepetition() {
        try (RawTopic topic = RawTopic.create(cluster, DENSE)) {
            assertThat(ends(topic)).containsExactly(0L, 0L);
            assertThat(batches(topic.fetch(0))).isEmpty();
            assertThat(topic.list(ListOffsetsRequest.MAX_TIMESTAMP).offset()).isEqualTo(-1);
            assertThat(topic.deleteBefore(-1).lowWatermark()).isZero();
            assertError(topic.fetch(1).errorCode(), Errors.OFFSET_OUT_OF_RANGE);

            assertThat(topic.append(0, Batches.sequenced(7, 0, 0))).isZero();
            assertThat(topic.append(0, Batches.sequenced(7, 0, 0))).isZero();

            assertThat(ends(topic)).containsExactly(0L, 1L);
            assertThat(topic.list(0).offset()).isZero();
            assertThat(topic.list(ListOffsetsRequest.MAX_TIMESTAMP).offset()).isZero();
        }
    }

    @Test
    void aDeletionInsideABatchTakesNoOffsetAndNeedsNoMarker() {
        try (RawTopic topic = RawTopic.create(cluster, DENSE)) {
            topic.append(0, stamped(900, 200, 300));

            assertThat(topic.deleteBefore(1).lowWatermark()).isOne();
            assertThat(topic.deleteBefore(0).lowWatermark()).isOne();

            assertThat(ends(topic)).containsExactly(1L, 3L);
            assertError(topic.fetch(0).errorCode(), Errors.OFFSET_OUT_OF_RANGE);
            assertThat(batches(topic.fetch(1))).hasSize(1).noneMatch(it -> it.isControlBatch());
            assertThat(topic.list(0).offset()).isOne();
            assertThat(topic.list(ListOffsetsRequest.MAX_TIMESTAMP).offset()).isEqualTo(2);
            assertThat(topic.deleteBefore(-1).lowWatermark()).isEqualTo(3);
            assertThat(batches(topic.fetch(3))).isEmpty();
            var stream = new ObjectRef("Stream", "default", topic.name());
            until(() ->
                    cluster.hadron().admin().describe(stream).partitions().getFirst().sizeBytes()
                            == 0);
            assertThat(topic.append(0, batchOf("a"))).isEqualTo(3);
        }
    }

    @Test
    void anOpenTransactionAtOffsetZeroStopsReadersAndDeletions() throws Exception {
        Map<String, Object> config = cluster.clientConfig();
        config.put("transactional.id", TestCluster.unique("dense"));
        config.put("transaction.timeout.ms", 600_000);
        try (RawTopic topic = RawTopic.create(cluster, DENSE);
                var producer =
                        new KafkaProducer<>(
                                config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic.name(), "aborted")).get();
            topic.append(0, batchOf("a"));

            assertThat(batches(topic.fetchCommitted(0))).isEmpty();
            assertThat(topic.deleteBefore(-1).lowWatermark()).isZero();

            producer.abortTransaction();
            until(() -> topic.fetchCommitted(0).lastStableOffset() == 3);
            assertThat(Batches.offsets(topic.fetchCommitted(0))).containsExactly(1L);
        }
    }

    @Test
    void allRecordsAreLocal() {
        try (RawTopic topic = RawTopic.create(cluster, DENSE)) {
            topic.append(0, batchOf("a"));
            var partition = new TopicPartition(topic.name(), 0);
            assertThat(
                            List.of(
                                    OffsetSpec.earliestLocal(),
                                    OffsetSpec.latestTiered(),
                                    OffsetSpec.earliestPendingUpload()))
                    .map(spec ->
                            cluster.admin()
                                    .listOffsets(Map.of(partition, spec))
                                    .partitionResult(partition)
                                    .get()
                                    .offset())
                    .containsExactly(0L, -1L, -1L);
        }
    }

    @Test
    void aGroupAtOffsetZeroHasItsLag() throws Exception {
        try (RawTopic topic = RawTopic.create(cluster, DENSE)) {
            topic.append(0, batchOf("a", "b"));
            var zero = Map.of(new TopicPartition(topic.name(), 0), new OffsetAndMetadata(0));
            cluster.admin().alterConsumerGroupOffsets(topic.name(), zero).all().get();

            assertThat(
                            cluster.admin()
                                    .listConsumerGroupOffsets(topic.name())
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                    .isEqualTo(zero);
            assertThat(cluster.hadron().admin().kafkaGroups().describe(topic.name()).lag())
                    .isEqualTo(2);
        }
    }

    @Test
    @Tag("slow")
    void everyEpochHasAnEndThoughItsMarkWasReplaced() {
        try (TestCluster own = TestCluster.start(1)) {
            own.apply("Stream", "epochs", DENSE);
            List<Integer> epochs = new ArrayList<>();
            // Only the second of four terms gets records.
            for (int term = 1; term <= 4; term++) {
                if (term > 1) {
                    own.restart(1);
                }
                try (RawTopic topic = new RawTopic(own.raw(1), "epochs")) {
                    until(() -> topic.list(LATEST).errorCode() == 0);
                    epochs.add(topic.list(LATEST).leaderEpoch());
                    if (term == 2) {
                        topic.append(0, batchOf("a", "b"));
                        topic.deleteBefore(1);
                    }
                }
            }
            try (RawTopic topic = new RawTopic(own.raw(1), "epochs")) {
                assertThat(epochs)
                        .map(epoch -> topic.endOf(epoch).endOffset())
                        .containsExactly(0L, 2L, 2L, 2L);
                assertThat(epochs)
                        .map(epoch -> topic.endOf(epoch).leaderEpoch())
                        .containsExactly(
                                epochs.get(0), epochs.get(1), epochs.get(1), epochs.get(3));
                assertThat(ends(topic)).containsExactly(1L, 2L);
                assertThat(topic.list(EARLIEST).leaderEpoch()).isEqualTo(epochs.get(1));
            }
        }
    }
}
