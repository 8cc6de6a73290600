package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.PATIENCE;
import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.records.RawTopic.assertError;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Reader;
import io.hadron.client.Receipt;
import io.hadron.client.StageOutcome;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.copy.CopiedPart;
import io.hadron.client.internal.copy.Copies;
import io.hadron.client.internal.copy.CopyListener;
import io.hadron.client.internal.copy.CopyRequest;
import io.hadron.client.internal.copy.Importer;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchLimits;
import io.hadron.proto.batch.BatchThinner;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.batch.Landmark;
import io.hadron.proto.batch.ProducerStamp;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The clients of both protocols on a mirror that is not compacted. */
class MirrorClientsTest {
    private static final long FAR = 3_000_000_000L;
    private static final String MIRROR = "mirror: {restore: test}";

    private final TestCluster cluster = TestCluster.single();
    private final HadronClient client = cluster.hadron();
    private final Copies copies = ClientTools.of(client.admin()).copies();

    private long idOf(RawTopic topic) {
        return copies.stream(topic.name()).join().id();
    }

    private Importer importer(RawTopic mirror) {
        return copies.importer(mirror.name(), idOf(mirror), 0);
    }

    private void promote(RawTopic mirror) {
        ClientTools.of(client.admin()).promotions().promote(List.of(idOf(mirror)));
    }

    private PartitionOffsets offsets(RawTopic topic, StartAt start) {
        return client.admin().offsets(topic.name(), start).getFirst();
    }

    private void copy(RawTopic source, RawTopic mirror) {
        long end = offsets(source, StartAt.first()).committedEnd();
        Importer importer = importer(mirror);
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        CopyListener listener =
                new CopyListener() {
                    @Override
                    public void opened(String unproven) {}

                    @Override
                    public void pushed(CopiedPart part) {
                        var _ =
                                importer.append(List.of(part.batches()))
                                        .whenComplete((stored, error) -> {
                                            part.done().run();
                                            if (error != null) {
                                                done.completeExceptionally(error);
                                            } else if (stored >= end) {
                                                done.complete(true);
                                            }
                                        });
                    }

                    @Override
                    public void interrupted(HadronException why) {}

                    @Override
                    public void failed(HadronException why) {
                        done.completeExceptionally(why);
                    }
                };
        try (var _ =
                copies.read(
                        source.name(),
                        CopyRequest.following(idOf(source), 0, Continuity.NONE),
                        1 << 10,
                        listener)) {
            assertThat(done).succeedsWithin(PATIENCE);
        }
    }

    private Consumer member(RawTopic mirror, String more) {
        cluster.apply(
                "{kind: Group, metadata: {name: %s}, spec: {stream: %<s, start: first%s}}"
                        .formatted(mirror.name(), more));
        return client.subscription(mirror.name()).group(mirror.name()).maxInFlight(1).open();
    }

    private static List<ByteBuffer> sparseLog() {
        BatchBuilder builder = new BatchBuilder(new BatchCodec()).begin(ByteBuffer.allocate(500));
        for (int i = 0; i < 5; i++) {
            assertThat(
                            builder.tryAppend(
                                    1_000 + i, "k".getBytes(UTF_8), "v".getBytes(UTF_8), List.of()))
                    .isTrue();
        }
        ByteBuffer whole = builder.build(ProducerStamp.NONE, Compression.NONE);
        BatchView.setBaseOffset(whole, 0, FAR);
        List<ByteBuffer> log = CopiedBatches.leadIn(FAR);
        log.add(
                Objects.requireNonNull(
                        new BatchThinner(new BatchCodec(), 500)
                                .thin(BatchView.of(whole, 0), record -> record.offset() % 2 == 1)));
        log.add(CopiedBatches.gap(FAR + 5, FAR + 1_000_000_000, 0));
        return log;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allReadersPassGapsAndThinnedBatches(boolean promoted) {
        try (RawTopic mirror = RawTopic.create(cluster, MIRROR)) {
            long end = importer(mirror).append(sparseLog()).join();
            if (promoted) {
                promote(mirror);
            }
            assertThat(offsets(mirror, StartAt.first()).records()).isEqualTo(2);
            assertThat(offsets(mirror, StartAt.time(Instant.ofEpochMilli(1_002))).offset())
                    .isEqualTo(FAR + 3);
            try (Reader reader = client.reader(mirror.name()).from(StartAt.first()).open();
                    Consumer member = member(mirror, promoted ? ", ordering: key" : "")) {
                assertThat(client.admin().group(mirror.name()).lag()).isBetween(2L, 4L);
                for (long offset : List.of(FAR + 1, FAR + 3)) {
                    assertThat(Objects.requireNonNull(reader.poll(PATIENCE)).offset())
                            .isEqualTo(offset);
                    Delivery delivery = Objects.requireNonNull(member.poll(PATIENCE));
                    assertThat(delivery.offset()).isEqualTo(offset);
                    client.inTransaction(tx -> tx.ack(delivery));
                }
                until(() ->
                        client.admin().group(mirror.name()).partitions().getFirst().offsets().head()
                                >= end);
            }
            assertThat(client.admin().group(mirror.name()).lag()).isZero();
            assertThat(readAsKafka(mirror, end)).containsExactly(FAR + 1, FAR + 3);
            assertThat(offsets(mirror, StartAt.first()).committedEnd())
                    .isEqualTo(promoted ? end + 1 : end);
        }
    }

    private List<Long> readAsKafka(RawTopic topic, long end) {
        List<Long> seen = new ArrayList<>();
        var partition = new TopicPartition(topic.name(), 0);
        Map<String, Object> config = cluster.clientConfig();
        config.put("fetch.max.wait.ms", 10);
        try (var consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of());
            until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> seen.add(record.offset()));
                return consumer.position(partition) >= end;
            });
        }
        return seen;
    }

    @Test
    void aPipelinePassesGapsAndThinnedBatches() {
        try (RawTopic mirror = RawTopic.create(cluster, MIRROR)) {
            importer(mirror).append(sparseLog()).join();
            promote(mirror);
            cluster.apply(
                    "{kind: Pipeline, metadata: {name: %s}, spec: {input: %<s, start: first, stages: [{name: pack}]}}"
                            .formatted(mirror.name()));
            Set<Long> seen = ConcurrentHashMap.newKeySet();
            try (var publisher = client.publisher(mirror.name());
                    var _ =
                            client.stage(mirror.name(), "pack")
                                    .handle(task -> {
                                        seen.add(task.root().offset());
                                        return StageOutcome.done();
                                    })) {
                long own = publisher.publish(Event.record("k", "v")).offset();
                until(() -> seen.equals(Set.of(FAR + 1, FAR + 3, own)));
            }
        }
    }

    @Test
    void onlyCommittedKafkaTransactionsAreCopied() throws Exception {
        Map<String, Object> config = cluster.clientConfig();
        config.put("transactional.id", TestCluster.unique("copied"));
        try (RawTopic source = RawTopic.create(cluster, "");
                RawTopic mirror = RawTopic.create(cluster, MIRROR);
                var producer =
                        new KafkaProducer<>(
                                config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(source.name(), "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            long kept = producer.send(new ProducerRecord<>(source.name(), "kept")).get().offset();
            producer.commitTransaction();
            copy(source, mirror);

            assertThat(readAsKafka(mirror, kept + 1)).containsExactly(kept);
        }
    }

    @Test
    void idsDelaysAndLargeRecordsSurviveTheCopy() {
        try (RawTopic source = RawTopic.create(cluster, "type: OutTable, maxRecordSize: 20MiB");
                RawTopic mirror = RawTopic.create(cluster, "type: OutTable, " + MIRROR);
                var toSource =
                        client.publisher(
                                source.name(),
                                PublisherOptions.defaults().withCompression(Compression.NONE));
                var toMirror = client.publisher(mirror.name())) {
            toSource.publish(Event.ofType("t", "1").id("later").deliverAfter(Duration.ofHours(1)));
            long large =
                    toSource.publish(Event.ofType("t", new byte[9 << 20]).id("large")).offset();
            copy(source, mirror);
            try (Consumer member = member(mirror, "")) {
                assertThat(Objects.requireNonNull(member.poll(PATIENCE)).offset()).isEqualTo(large);
            }
            promote(mirror);

            Receipt again = toMirror.publish(Event.ofType("t", "2").id("large"));
            assertThat(again.duplicate()).isTrue();
            assertThat(again.offset()).isEqualTo(large);
        }
    }

    @Test
    void aDeadLetterMayHaveMoreHeadersThanAClientsRecord() {
        Event full = Event.record("k", "v");
        for (int i = 0; i < BatchLimits.MOST_HEADERS; i++) {
            full = full.header("h" + i, "v");
        }
        try (RawTopic source = RawTopic.create(cluster, "");
                RawTopic letters = RawTopic.create(cluster, "");
                RawTopic mirror = RawTopic.create(cluster, MIRROR);
                var publisher = client.publisher(source.name());
                Consumer member = member(source, ", deadLetter: " + letters.name())) {
            publisher.publish(full);
            Objects.requireNonNull(member.poll(PATIENCE)).reject("no");
            until(() -> offsets(letters, StartAt.first()).records() == 1);

            copy(letters, mirror);

            assertThat(offsets(mirror, StartAt.first()).records()).isOne();
        }
    }

    @Test
    void writersAreRefusedUntilThePromotion() {
        Event event = Event.record("k", "v");
        try (RawTopic mirror = RawTopic.create(cluster, MIRROR);
                var publisher = client.publisher(mirror.name())) {
            for (Runnable write :
                    List.<Runnable>of(
                            () -> publisher.publish(event),
                            () -> client.inTransaction(tx -> tx.publish(mirror.name(), event)))) {
                assertThatThrownBy(write::run)
                        .rootCause()
                        .hasMessageContaining("the backup test")
                        .isInstanceOfSatisfying(
                                HadronException.class,
                                e -> {
                                    assertThat(e.code()).isEqualTo(ErrorCode.READ_ONLY_MIRROR);
                                    assertThat(e.outcome())
                                            .isEqualTo(HadronException.Outcome.DEFINITE);
                                });
            }
            assertError(
                    mirror.produce(Batches.batchOf("a")).errorCode(),
                    Errors.INVALID_TOPIC_EXCEPTION);
            assertError(mirror.deleteBefore(0).errorCode(), Errors.INVALID_TOPIC_EXCEPTION);
            assertImportFails(mirror, ControlBatch.termStart(7, 0), ErrorCode.INVALID_BATCH);
            assertImportFails(mirror, ByteBuffer.allocate(70), ErrorCode.INVALID_BATCH);
            assertImportFails(
                    mirror,
                    new Landmark(ControlBatch.LOST, Long.MAX_VALUE, 0).at(0, 0),
                    ErrorCode.INVALID_BATCH);
            assertImportFails(
                    mirror,
                    ControlBatch.of(ControlBatch.COPIED_START, new byte[3], 0),
                    ErrorCode.INVALID_BATCH);
            assertThat(importer(mirror).end().join()).isZero();

            promote(mirror);

            assertThat(publisher.publish(event).offset()).isEqualTo(1);
            assertImportFails(mirror, CopiedBatches.gap(2, 3, 0), ErrorCode.IMPORT_REFUSED);
            assertImportFails(mirror, ByteBuffer.allocate(70), ErrorCode.IMPORT_REFUSED);
        }
    }

    private void assertImportFails(RawTopic mirror, ByteBuffer batch, ErrorCode code) {
        assertThatThrownBy(importer(mirror).append(List.of(batch))::join)
                .hasMessageContaining(code.name());
    }

    @Test
    void aMirrorKeepsTheTimesOfArrivalOfItsSource() {
        for (String spec : List.of("timestamps: broker", "retention: {time: 1h}")) {
            try (RawTopic source = RawTopic.create(cluster, spec);
                    RawTopic mirror = RawTopic.create(cluster, MIRROR + ", " + spec)) {
                source.append(0, Batches.stamped(-1, -1));
                copy(source, mirror);

                RecordBatch copied = Batches.batches(mirror.fetch(0)).getFirst();
                assertThat(copied.maxTimestamp()).isPositive();
                assertThat(copied.checksum())
                        .isEqualTo(Batches.batches(source.fetch(0)).getFirst().checksum());
            }
        }
    }
}
