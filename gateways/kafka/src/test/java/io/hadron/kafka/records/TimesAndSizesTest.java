package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.PATIENCE;
import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.records.Batches.batchOf;
import static io.hadron.kafka.records.Batches.batches;
import static io.hadron.kafka.records.Batches.offsets;
import static io.hadron.kafka.records.Batches.stamped;
import static io.hadron.kafka.records.RawTopic.assertError;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StartAt;
import io.hadron.client.Transaction;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.operations.Call;
import io.hadron.operations.deadletter.Allowance;
import io.hadron.operations.deadletter.DeadLetterOperations;
import io.hadron.operations.deadletter.LetterOwner;
import io.hadron.operations.deadletter.RedriveOrder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchLimits;
import io.hadron.proto.batch.BatchOrigin;
import io.hadron.proto.batch.BatchOutcome;
import io.hadron.proto.batch.BatchValidator;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ZstdWindows;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class TimesAndSizesTest {
    private static final TestCluster NODE = TestCluster.start(1, "storage.retentionInterval=100ms");
    private static final String REPORT = "a line of a report\n".repeat(600_000);
    private static final long DAY_MS = 86_400_000;

    private final long now = System.currentTimeMillis();

    private record QuietCall(HadronClient client, Duration timeout, ZoneId zone) implements Call {
        @Override
        public void say(String text) {}
    }

    @AfterAll
    static void stop() {
        NODE.close();
    }

    private static MemoryRecords undated(String value) {
        return MemoryRecords.withRecords(
                Compression.gzip().build(),
                new SimpleRecord(-1, new byte[1], value.getBytes(UTF_8)));
    }

    private static List<Message> read(RawTopic topic, int count) {
        try (var reader =
                NODE.hadron()
                        .reader(topic.name())
                        .from(StartAt.first())
                        .withAddressed(true)
                        .open()) {
            return IntStream.range(0, count)
                    .mapToObj(_ -> Objects.requireNonNull(reader.poll(PATIENCE)))
                    .toList();
        }
    }

    private static void rejectFirst(RawTopic topic, RawTopic letters) {
        NODE.apply(
                "Group",
                topic.name(),
                "stream: " + topic.name() + ", deadLetter: " + letters.name());
        try (var group = NODE.hadron().subscription(topic.name()).group(topic.name()).open()) {
            Objects.requireNonNull(group.poll(PATIENCE)).reject("no");
            read(letters, 1);
        }
    }

    @Test
    void aHighZstdLevelIsStoredForReadersOfAllVersions() {
        try (RawTopic topic = RawTopic.create(NODE, "offsets: dense")) {
            topic.append(
                    0,
                    MemoryRecords.withRecords(
                            Compression.zstd().level(20).build(), Batches.record("a value")));
            assertThat(read(topic, 1).getFirst().valueText()).isEqualTo("a value");
            var stored = (MemoryRecords) topic.fetch(0).records();
            assertThat(Batches.offsets(topic.fetch(0))).containsExactly(0L);
            assertThat(ZstdWindows.isWide(BatchView.of(stored.buffer(), 0))).isFalse();
        }
    }

    @Test
    void aDeletedValueGoesAsSoonAsItsSegmentWouldClose() throws Exception {
        String name = TestCluster.unique("erased");
        var configs =
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        "100",
                        "min.cleanable.dirty.ratio",
                        "0.01");
        NODE.admin()
                .createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(configs)))
                .all()
                .get();
        try (var publisher = NODE.hadron().publisher(name);
                RawTopic topic = new RawTopic(NODE.raw(1), name)) {
            publisher.publish(Event.record("ann", "her address"));
            publisher.publish(Event.tombstone("ann"));
            TestCluster.until(() -> Batches.offsets(topic.fetch(0)).equals(List.of(1L)));
        }
    }

    @Test
    void theLimitCountsTheBatchAsItIsSent() {
        MemoryRecords two = batchOf("a".repeat(600_000), "b".repeat(600_000));
        try (RawTopic dense = RawTopic.create(NODE, "offsets: dense");
                RawTopic spaced = RawTopic.create(NODE, "")) {
            dense.append(0, undated(REPORT));
            assertError(
                    dense.produce(undated(REPORT + REPORT)).errorCode(), Errors.MESSAGE_TOO_LARGE);
            assertError(dense.produce(two).errorCode(), Errors.MESSAGE_TOO_LARGE);
            spaced.append(0, two);
        }
    }

    @Test
    void aLargeRecordWithoutATimestampReturnsFromItsDeadLetter() {
        try (RawTopic topic = RawTopic.create(NODE, "retention: {time: 1h}");
                RawTopic letters = RawTopic.create(NODE, "")) {
            topic.append(0, undated(REPORT));
            rejectFirst(topic, letters);
            var _ =
                    DeadLetterOperations.redrive(
                            new QuietCall(NODE.hadron(), PATIENCE, ZoneOffset.UTC),
                            new LetterOwner(
                                    false, "default", topic.name(), topic.name(), letters.name()),
                            new RedriveOrder(null, 1, List.of(), null, "", false),
                            Allowance.unlimited());

            assertThat(read(topic, 2))
                    .extracting(record -> REPORT.equals(record.valueText()))
                    .containsOnly(true);
            assertThat(read(topic, 2).stream().map(Message::workId).distinct()).hasSize(1);
            assertThat(read(letters, 1).getFirst().header("hadron-dl-timestamp")).isEqualTo("-1");
        }
    }

    @Test
    void suchARecordIsCompactedAndStartsAPipeline() {
        try (RawTopic topic =
                        RawTopic.create(
                                NODE,
                                "retention: {compact: true, compactAfter: 1s, compactWithin: 1s, time: 1h, size: 1MiB}");
                RawTopic sizes = RawTopic.create(NODE, "timestamps: broker")) {
            topic.append(0, undated("old"));
            long kept = topic.append(0, undated(REPORT));
            until(() -> offsets(topic.fetch(0)).equals(List.of(kept)));
            NODE.apply(
                    "Pipeline",
                    topic.name(),
                    "input: %s, start: first, stages: [{name: a, outputs: [{name: b, stream: %s}]}]"
                            .formatted(topic.name(), sizes.name()));
            try (var _ =
                    NODE.hadron()
                            .stage(topic.name(), "a")
                            .handle(task ->
                                    StageOutcome.done()
                                            .output(
                                                    "b",
                                                    Event.record(
                                                                    "k",
                                                                    ""
                                                                            + REPORT.equals(
                                                                                    task.root()
                                                                                            .valueText()))
                                                            .timestamp(now - DAY_MS)))) {
                Message output = read(sizes, 1).getFirst();
                assertThat(output.valueText()).isEqualTo("true");
                assertThat(output.timestamp()).isGreaterThanOrEqualTo(now);
                assertThat(output.workId()).isNotEqualTo(output.recordId());
            }
        }
    }

    @Test
    void undatedBatchesAgeFromTheirArrivalAndCanBeCopied() {
        try (RawTopic topic = RawTopic.create(NODE, "retention: {time: 1h}");
                RawTopic brief = RawTopic.create(NODE, "retention: {time: 1s}");
                BatchCodec codec = new BatchCodec()) {
            topic.append(0, stamped(-1, -1));
            topic.append(0, stamped(now / 1_000));
            long gone = brief.append(0, stamped(-1));
            until(() -> brief.list(RawTopic.EARLIEST).offset() > gone);

            assertThat(read(topic, 3))
                    .extracting(Message::timestamp)
                    .containsExactly(-1L, -1L, now / 1_000);
            assertThat(batches(topic.fetch(0)))
                    .hasSize(2)
                    .allMatch(batch -> batch.maxTimestamp() >= now);
            assertThat(topic.list(now).offset()).isEqualTo(-1);
            ByteBuffer stored = ((MemoryRecords) topic.fetch(0).records()).buffer().slice();
            assertThat(
                            new BatchValidator(codec, BatchLimits.defaults(), BatchOrigin.LOG)
                                    .validateAll(stored, 0))
                    .isInstanceOf(BatchOutcome.Valid.class);
        }
    }

    @Test
    void limitsOfTimestampsApplyToEachRecordOfBothProtocols() {
        try (RawTopic topic = RawTopic.create(NODE, "timestampLimits: {past: 1h, future: 7d}");
                var publisher = NODE.hadron().publisher(topic.name())) {
            topic.append(0, stamped(now, -1, now + 3 * DAY_MS));
            for (long wrong : List.of(now - DAY_MS, now + 8 * DAY_MS)) {
                PartitionProduceResponse answer = topic.produce(stamped(now, wrong, now));
                assertError(answer.errorCode(), Errors.INVALID_TIMESTAMP);
                assertThat(answer.recordErrors())
                        .extracting(error -> error.batchIndex())
                        .containsExactly(1);
                assertThatThrownBy(() -> publisher.publish(Event.record("k", "v").timestamp(wrong)))
                        .hasMessageContaining("timestampLimits");
            }
        }
    }

    @Test
    void everyWriterGetsTheBrokersTime() {
        Event old = Event.record("k", "v").timestamp(now - DAY_MS);
        try (RawTopic topic = RawTopic.create(NODE, "timestamps: broker, retention: {time: 1h}");
                RawTopic source = RawTopic.create(NODE, "");
                var publisher = NODE.hadron().publisher(topic.name())) {
            source.append(0, stamped(now - DAY_MS));
            rejectFirst(source, topic);
            long answered = topic.produce(stamped(-1, now + 9 * DAY_MS)).logAppendTimeMs();
            publisher.publish(old.deliverAfter(Duration.ofMinutes(30)));
            try (Transaction transaction = NODE.hadron().begin()) {
                transaction.publish(topic.name(), old);
                transaction.commit();
            }

            List<Message> all = read(topic, 5);
            assertThat(all)
                    .allSatisfy(record ->
                            assertThat(record.timestamp())
                                    .isBetween(now, System.currentTimeMillis()));
            assertThat(all.get(0).header("hadron-dl-timestamp"))
                    .isEqualTo(Long.toString(now - DAY_MS));
            assertThat(all.subList(1, 3)).extracting(Message::timestamp).containsOnly(answered);
            assertThat(batches(topic.fetch(0)))
                    .filteredOn(batch -> !batch.isControlBatch())
                    .extracting(RecordBatch::timestampType)
                    .containsOnly(TimestampType.LOG_APPEND_TIME);
            assertThat(topic.list(now).offset()).isEqualTo(all.get(0).offset());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLargeRecordReturnsFromTheLetterOfAPipeline(boolean asNewRecord) {
        try (RawTopic topic = RawTopic.create(NODE, "offsets: dense");
                RawTopic letters = RawTopic.create(NODE, "")) {
            topic.append(0, undated(REPORT));
            NODE.apply(
                    "Pipeline",
                    topic.name(),
                    "input: %s, start: first, deadLetter: %s, stages: [{name: a}]"
                            .formatted(topic.name(), letters.name()));
            AtomicBoolean mended = new AtomicBoolean();
            AtomicBoolean whole = new AtomicBoolean();
            try (var _ =
                    NODE.hadron()
                            .stage(topic.name(), "a")
                            .handle(task -> {
                                if (!mended.get()) {
                                    return StageOutcome.reject("no");
                                }
                                whole.set(REPORT.equals(task.root().valueText()));
                                return StageOutcome.done();
                            })) {
                read(letters, 1);
                until(() ->
                        NODE.hadron()
                                .admin()
                                .pipelines()
                                .details(topic.name(), "0/0")
                                .info()
                                .state()
                                .equals("DEAD_LETTERED"));
                mended.set(true);
                var _ =
                        DeadLetterOperations.redrive(
                                new QuietCall(NODE.hadron(), PATIENCE, ZoneOffset.UTC),
                                new LetterOwner(
                                        true,
                                        "default",
                                        topic.name(),
                                        topic.name(),
                                        letters.name()),
                                new RedriveOrder(
                                        asNewRecord ? topic.name() : null,
                                        1,
                                        List.of(),
                                        null,
                                        "",
                                        false),
                                Allowance.unlimited());
                until(whole::get);
            }
        }
    }

    @Test
    void aRunningPublisherKeepsItsTimestampsOnceTheBrokersTimeIsOff() {
        Event old = Event.record("k", "v").timestamp(now - DAY_MS);
        try (RawTopic topic = RawTopic.create(NODE, "timestamps: broker");
                var publisher = NODE.hadron().publisher(topic.name())) {
            publisher.publish(old);
            NODE.apply("Stream", topic.name(), "timestamps: producer");
            // The partition may learn of the change after the answer.
            until(() -> topic.produce(stamped(now)).logAppendTimeMs() == -1);
            assertThat(
                            read(topic, Math.toIntExact(publisher.publish(old).offset()))
                                    .getLast()
                                    .timestamp())
                    .isEqualTo(old.timestamp());
        }
    }
}
