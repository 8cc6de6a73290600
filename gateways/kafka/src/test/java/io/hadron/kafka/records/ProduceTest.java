package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.PATIENCE;
import static io.hadron.kafka.records.Batches.batchOf;
import static io.hadron.kafka.records.Batches.batches;
import static io.hadron.kafka.records.Batches.offsets;
import static io.hadron.kafka.records.Batches.sequenced;
import static io.hadron.kafka.records.Batches.stamped;
import static io.hadron.kafka.records.RawTopic.LATEST;
import static io.hadron.kafka.records.RawTopic.PRODUCE;
import static io.hadron.kafka.records.RawTopic.assertError;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.StartAt;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.proto.TransactionIds;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProduceTest {
    private final TestCluster cluster = TestCluster.single();
    private final RawTopic topic = RawTopic.create(cluster, "partitions: 3, maxRecordSize: 512KiB");

    @AfterEach
    void close() {
        topic.close();
    }

    private static void assertRefused(PartitionProduceResponse answer, Errors error) {
        assertError(answer.errorCode(), error);
        assertThat(answer.baseOffset()).isEqualTo(-1);
    }

    @Test
    void versionZeroIsAdvertisedAndEveryCodecIsStoredAsItCame() {
        ApiVersionsResponseData offer = topic.client().call(new ApiVersionsRequestData(), 0);
        assertThat(offer.apiKeys().find(ApiKeys.PRODUCE.id).minVersion()).isZero();
        for (CompressionType codec : CompressionType.values()) {
            MemoryRecords sent =
                    MemoryRecords.withRecords(
                            Compression.of(codec).build(), Batches.record("a".repeat(100_000)));
            RecordBatch stored = batches(topic.fetch(topic.append(0, sent))).getFirst();
            assertThat(stored.compressionType()).isEqualTo(codec);
            assertThat(stored.checksum()).isEqualTo(sent.firstBatch().checksum());
        }
    }

    @Test
    void everyVersionStoresAndRefuses() {
        Uuid id = topic.id();
        for (int version = 3; version <= 13; version++) {
            ProduceRequestData request = topic.producing(0, batchOf("a")).setAcks((short) 1);
            TopicProduceData data = request.topicData().iterator().next().setTopicId(id);
            data.partitionData().add(new PartitionProduceData().setIndex(1));
            data.partitionData()
                    .add(new PartitionProduceData().setIndex(3).setRecords(batchOf("b")));
            data.partitionData()
                    .add(new PartitionProduceData().setIndex(2).setRecords(batchOf("c", "d")));
            topic.client().send(request, version);

            List<PartitionProduceResponse> answers = topic.produced();
            assertThat(answers.get(0).baseOffset()).isEqualTo(version - 2);
            assertRefused(answers.get(1), Errors.INVALID_RECORD);
            assertRefused(answers.get(2), Errors.UNKNOWN_TOPIC_OR_PARTITION);
            assertThat(answers.get(3).baseOffset()).isEqualTo(2 * version - 5);
        }
        ProduceRequestData stranger = topic.producing(0, batchOf("a"));
        stranger.topicData().iterator().next().setTopicId(new Uuid(5, 5));
        assertRefused(topic.produce(stranger, 13), Errors.UNKNOWN_TOPIC_ID);
    }

    @Test
    void aFastAnswerWaitsForTheSlowOnesBeforeIt() {
        for (int i = 0; i < 10; i++) {
            topic.client().send(topic.producing(0, batchOf("a".repeat(400_000))), PRODUCE);
            topic.client()
                    .send(topic.producing(9, batchOf("asks the cluster controller")), PRODUCE);
            topic.client().send(topic.producing(1, batchOf("b")), PRODUCE);
            topic.client().send(topic.producing(2, null), PRODUCE);
        }
        for (int i = 1; i <= 10; i++) {
            assertThat(topic.produced().getFirst().baseOffset()).isEqualTo(i);
            assertRefused(topic.produced().getFirst(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
            assertThat(topic.produced().getFirst().baseOffset()).isEqualTo(i);
            assertRefused(topic.produced().getFirst(), Errors.INVALID_RECORD);
        }
    }

    @Test
    void badBatchesAreRefusedAndStoreNothing() {
        MemoryRecords damaged = batchOf("abc");
        damaged.buffer().put(damaged.sizeInBytes() - 2, (byte) 0);
        ByteBuffer two =
                ByteBuffer.allocate(200)
                        .put(batchOf("a").buffer())
                        .put(batchOf("b").buffer())
                        .flip();
        SimpleRecord record = Batches.record("a".repeat(100));

        assertRefused(topic.produce(damaged), Errors.CORRUPT_MESSAGE);
        assertRefused(
                topic.produce(stamped(System.currentTimeMillis() * 1_000)),
                Errors.INVALID_TIMESTAMP);
        assertRefused(topic.produce(batchOf("a".repeat(600_000))), Errors.MESSAGE_TOO_LARGE);
        for (MemoryRecords invalid :
                List.of(
                        MemoryRecords.EMPTY,
                        MemoryRecords.readableRecords(two),
                        MemoryRecords.withRecords((byte) 0, Compression.NONE, record),
                        MemoryRecords.withRecords((byte) 1, Compression.NONE, record),
                        MemoryRecords.withTransactionalRecords(
                                Compression.NONE,
                                TransactionIds.first(0) + 1,
                                (short) 0,
                                0,
                                record),
                        MemoryRecords.withEndTransactionMarker(
                                7,
                                (short) 0,
                                new EndTransactionMarker(ControlRecordType.COMMIT, 0)),
                        sequenced(1L << 62, 0, 0))) {
            PartitionProduceResponse answer =
                    topic.produce(topic.producing(0, invalid).setTransactionalId("any"), PRODUCE);
            assertRefused(answer, Errors.INVALID_RECORD);
            assertThat(answer.errorMessage()).isNotBlank();
        }
        assertRefused(
                topic.produce(
                        MemoryRecords.withTransactionalRecords(
                                Compression.NONE,
                                TransactionIds.firstOfKafka(0),
                                (short) 0,
                                0,
                                record)),
                Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        assertRefused(
                topic.produce(
                        topic.producing(
                                0, MemoryRecords.withRecords(Compression.zstd().build(), record)),
                        6),
                Errors.UNSUPPORTED_COMPRESSION_TYPE);
        assertRefused(
                topic.produce(topic.producing(0, batchOf("a")).setAcks((short) 2), PRODUCE),
                Errors.INVALID_REQUIRED_ACKS);
        assertThat(topic.list(LATEST).offset()).isZero();
    }

    @Test
    void theRulesOfTheStreamApply() {
        try (RawTopic table = RawTopic.create(cluster, "type: OutTable");
                RawTopic compacted = RawTopic.create(cluster, "retention: {compact: true}");
                RawTopic brief = RawTopic.create(cluster, "retention: {time: 1h}")) {
            long now = System.currentTimeMillis();
            assertRefused(table.produce(batchOf("a")), Errors.INVALID_TOPIC_EXCEPTION);
            assertRefused(compacted.produce(batchOf("no key")), Errors.INVALID_RECORD);
            assertRefused(compacted.produce(delayed(Long.toString(now))), Errors.INVALID_RECORD);

            assertThat(brief.append(0, stamped(0, 1_000))).isEqualTo(1);
            assertThat(brief.produce(delayed(Long.toString(now + 7_200_000))).errorMessage())
                    .contains("retention may delete");
            assertThat(brief.produce(delayed("tomorrow")).errorMessage())
                    .contains("must be milliseconds");

            // A group keeps the record until it is due.
            cluster.apply("Group", brief.name(), "stream: " + brief.name());
            TestCluster.until(
                    () -> brief.produce(delayed(Long.toString(now + 7_200_000))).errorCode() == 0);
        }
    }

    @Test
    void aRefusalNamesTheRecordsWithoutKey() {
        SimpleRecord keyed = new SimpleRecord(1, new byte[1], new byte[1]);
        SimpleRecord bare = Batches.record("a");
        MemoryRecords mixed =
                MemoryRecords.withRecords(Compression.gzip().build(), keyed, bare, keyed, bare);
        try (RawTopic compacted = RawTopic.create(cluster, "retention: {compact: true}")) {
            assertThat(compacted.produce(mixed).recordErrors())
                    .extracting(error -> error.batchIndex())
                    .containsExactly(1, 3);
            assertRefused(
                    compacted.produce(compacted.producing(0, mixed), 7), Errors.INVALID_RECORD);
        }
    }

    private static MemoryRecords delayed(String due) {
        Header[] headers = {new RecordHeader("hadron-deliver-at", due.getBytes(UTF_8))};
        return MemoryRecords.withRecords(
                Compression.lz4().build(),
                new SimpleRecord(System.currentTimeMillis(), new byte[1], new byte[1], headers));
    }

    @Test
    void aDelayHoldsForGroupsButNotForFetches() {
        topic.append(0, delayed(Long.toString(System.currentTimeMillis() + 3_600_000)));
        topic.append(0, batchOf("at once"));

        assertThat(offsets(topic.fetch(0))).containsExactly(1L, 2L);
        try (var group =
                cluster.hadron()
                        .subscription(topic.name())
                        .group(topic.name())
                        .createGroup()
                        .from(StartAt.first())
                        .open()) {
            assertThat(Objects.requireNonNull(group.poll(PATIENCE)).offset()).isEqualTo(2);
        }
    }

    @Test
    void retriesAreStoredOnceAndANewEpochStartsAtZero() {
        assertThat(topic.append(0, sequenced(7, 0, 0))).isEqualTo(1);
        assertThat(topic.append(0, sequenced(7, 0, 1))).isEqualTo(2);
        assertThat(topic.append(0, sequenced(7, 0, 0))).isEqualTo(1);
        assertRefused(topic.produce(sequenced(7, 0, 3)), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertRefused(topic.produce(sequenced(7, 1, 2)), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        for (int i = 0; i <= ProducerRecord.WINDOW; i++) {
            assertThat(topic.append(0, sequenced(7, 1, i))).isEqualTo(3 + i);
        }
        assertRefused(topic.produce(sequenced(7, 0, 2)), Errors.INVALID_PRODUCER_EPOCH);
        assertRefused(topic.produce(sequenced(7, 1, 0)), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void aProducerIsUnknownUnlessItsFirstBatchHasFailed() {
        long fresh = ForgottenProducerTest.newProducer(cluster);
        PartitionProduceResponse unknown = topic.produce(sequenced(fresh, 0, 1));
        assertRefused(unknown, Errors.UNKNOWN_PRODUCER_ID);
        assertThat(unknown.logStartOffset()).isZero();

        MemoryRecords damaged = sequenced(fresh, 0, 0);
        damaged.buffer().put(damaged.sizeInBytes() - 2, (byte) 0);
        assertRefused(topic.produce(damaged), Errors.CORRUPT_MESSAGE);
        assertRefused(topic.produce(sequenced(fresh, 0, 1)), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void withoutAcksNothingIsAnsweredAndARefusalClosesTheConnection() {
        topic.client().send(topic.producing(0, batchOf("a")).setAcks((short) 0), PRODUCE);
        assertThat(topic.append(0, batchOf("b"))).isEqualTo(2);

        topic.client().send(topic.producing(9, batchOf("c")).setAcks((short) 0), PRODUCE);
        assertThat(topic.client().isClosedByNode()).isTrue();
    }

    @Test
    void saramasBatchesAreFoundByTime() {
        MemoryRecords batch = stamped(1_000, 3_000, 2_000);
        batch.batches().iterator().next().setMaxTimestamp(TimestampType.CREATE_TIME, -1);
        topic.append(0, batch);

        assertThat(batches(topic.fetch(0)).getFirst().maxTimestamp()).isEqualTo(3_000);
        assertThat(topic.list(1_500).offset()).isEqualTo(2);
    }
}
