package io.hadron.kafkaplugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.core.model.Owned;
import io.hadron.operations.work.Task;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Sink;
import io.hadron.plugin.Source;
import io.hadron.plugin.Split;
import io.hadron.plugin.Start;
import io.hadron.plugin.Unusable;
import io.hadron.pluginfixtures.FakeContext;
import io.hadron.pluginfixtures.LocalWorkers;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.testkit.LocalHadron;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class KafkaTest {
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static LocalKafka kafka;
    private static Admin admin;

    private final String topic = "t" + NAMES.incrementAndGet();
    private final FakeContext context = new FakeContext(kafka.plain, "topic", topic);
    @AutoClose private final Source source = new KafkaSource(context);

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        kafka = new LocalKafka(folder);
        admin = Admin.create(Map.of("bootstrap.servers", kafka.plain));
    }

    @AfterAll
    static void stop() {
        if (admin != null) {
            admin.close();
            kafka.close();
        }
    }

    @BeforeEach
    void create() throws Exception {
        create("message.timestamp.after.max.ms", "" + Long.MAX_VALUE);
    }

    private void create(String setting, String value) throws Exception {
        Uuid id =
                admin.createTopics(
                                List.of(
                                        new NewTopic(topic, 1, (short) 1)
                                                .configs(Map.of(setting, value))))
                        .topicId(topic)
                        .get();
        await(() -> FakeContext.splits(source).getFirst().id().equals(topic + "-0@" + id));
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .dontCatchUncaughtExceptions()
                .ignoreException(IOException.class)
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    private void write(Event... events) throws Exception {
        try (Sink sink = new KafkaSink(context)) {
            sink.write(FakeContext.messages(events), context);
        }
    }

    private void writeTo(int partition, String value, long timestamp) throws Exception {
        try (var producer =
                new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", kafka.plain),
                        new StringSerializer(),
                        new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, partition, timestamp, "k", value)).get();
        }
    }

    private void grow() throws Exception {
        admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2))).all().get();
        await(() -> FakeContext.splits(source).size() == 2);
    }

    private void writeValues(String... values) throws Exception {
        write(Stream.of(values).map(value -> Event.record("k", value)).toArray(Event[]::new));
    }

    @Test
    void keysHeadersTimestampsAndTombstonesSurviveEachCodec() throws Exception {
        List<Event> written = new ArrayList<>();
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            context.account.put("config.compression.type", codec);
            Event[] events = {
                Event.record(null, codec)
                        .header("h", "1")
                        .header("h", (String) null)
                        .timestamp(1_700_000_000_000L),
                Event.record(new byte[] {-1}, null).timestamp(1_600_000_000_000L)
            };
            write(events);
            written.addAll(List.of(events));
        }
        context.turnRecords = 3;
        context.drain(source);
        assertThat(context.stored).usingRecursiveComparison().isEqualTo(written);
        assertThat(context.checkpoints.values())
                .containsExactly("v1 offset=10 epoch=0".getBytes(UTF_8));
    }

    @Test
    void aRepeatedReadStartsAtItsCheckpointAndTakesPermits() throws Exception {
        writeValues("a");
        context.drain(source);
        Map<String, byte[]> committed = Map.copyOf(context.checkpoints);
        context.permits = 0;
        writeValues("b");
        assertThat(context.permits).isOne();
        context.turn(source, FakeContext.splits(source).getFirst());
        assertThat(context.permits).isEqualTo(6);
        context.checkpoints.putAll(committed);
        assertThat(context.drain(source)).containsExactly("a", "b", "b");
    }

    @Test
    void onlyCommittedRecordsAreRead() throws Exception {
        try (var producer =
                new KafkaProducer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers", kafka.plain, "transactional.id", topic),
                        new StringSerializer(),
                        new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "committed")).get();
            assertThat(context.drain(source)).isEmpty();
            producer.commitTransaction();
        }
        await(() -> !context.drain(source).isEmpty());
        assertThat(context.values()).containsExactly("committed");
    }

    @Test
    void aStartSkipsOlderRecordsAndAFutureTimestampBecomesAHeader() throws Exception {
        write(
                Event.record("k", "old").timestamp(1_000),
                Event.record("k", "micros").timestamp(1_700_000_000_000_000L));
        context.start = new Start(Start.Kind.LATEST, Instant.now());
        assertThat(context.drain(source)).containsExactly("micros");
        assertThat(context.note).contains("began at offset 1");
        assertThat(context.stored.getFirst().timestamp()).isEqualTo(Event.NOW);
        assertThat(context.stored.getFirst().headers())
                .extracting(RecordHeader::key)
                .containsExactly("kafka-timestamp");
    }

    @Test
    void aRecordAboveTheTopicsLimitParksAlsoBesideASmallOne() throws Exception {
        admin.deleteTopics(List.of(topic)).all().get();
        create("max.message.bytes", "2000");
        assertThatThrownBy(() -> writeValues("a", "x".repeat(3_000), "b"))
                .isExactlyInstanceOf(Fatal.class)
                .hasMessageContaining("too large");
    }

    @Test
    void largeRecordsParkOnBothSides() throws Exception {
        assertThatThrownBy(() -> writeValues("x".repeat(2 << 20))).isExactlyInstanceOf(Fatal.class);
        writeValues("a", "large", "b");
        context.maxRecordSize = 1;
        assertThatThrownBy(() -> context.drain(source)).isInstanceOf(Fatal.class);
        assertThat(context.values()).containsExactly("a");
        context.maxRecordSize = 9;
        assertThat(context.drain(source)).containsExactly("a", "large", "b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1 offset=9", "v1 offset=9 epoch=0"})
    void aLogThatWasCutBelowTheCheckpointParks(String checkpoint) throws Exception {
        writeValues("a");
        context.checkpoints.put(
                FakeContext.splits(source).getFirst().id(), checkpoint.getBytes(UTF_8));
        assertThatThrownBy(() -> context.drain(source))
                .isInstanceOf(Fatal.class)
                .hasMessageContaining("below the checkpoint 9");
    }

    @Test
    void aTopicMadeAnewParksTheOldPartitionsAndIsReadWhole() throws Exception {
        writeValues("a");
        context.drain(source);
        Split old = FakeContext.splits(source).getFirst();
        admin.deleteTopics(List.of(topic)).all().get();
        create();
        writeValues("b", "c");
        assertThatThrownBy(() -> context.turn(source, old))
                .isInstanceOf(Fatal.class)
                .hasMessageContaining("made anew");
        assertThat(context.drain(source)).containsExactly("a", "b", "c");
        context.config.put("onLoss", "continue");
        assertThat(context.turn(source, old).isDone()).isTrue();
        assertThat(context.counters).containsEntry("losses", 1L);
    }

    @Test
    void aSinkNamesTheIdempotencyKeyOnRequest() throws Exception {
        context.config.put("idempotencyHeader", "once");
        write(Event.record("k", "a").header("once", "of an earlier sink"));

        assertThat(context.drain(source)).containsExactly("a");
        assertThat(context.stored.getFirst().headers())
                .singleElement()
                .extracting(RecordHeader::value)
                .isEqualTo("sample/0/0".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aSinkKeepsItsRecordsWhileTheTopicIsMissing() {
        context.config.put("topic", "missing");
        context.timeout = Duration.ofSeconds(1);
        assertThatThrownBy(() ->
                        await(() -> {
                            writeValues("a");
                            return true;
                        }))
                .isInstanceOf(Unusable.class)
                .hasMessageContaining("Create it");
    }

    @Test
    void aChangedPasswordIsUsedAtOnceAndNeverShown() throws Exception {
        context.account.put("endpoint", kafka.sasl);
        context.secrets.putAll(
                Map.of(
                        "ca",
                        kafka.certificate,
                        "username",
                        "app",
                        "password",
                        LocalKafka.PLAIN_PASSWORD));
        writeValues("a");
        try (Source secured = new KafkaSource(context)) {
            context.drain(secured);
            context.secrets.put("password", "mistyped");
            assertThatThrownBy(() -> context.drain(secured))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("Signing in")
                    .cause()
                    .hasMessageNotContaining("mistyped");
            context.secrets.put("password", LocalKafka.PLAIN_PASSWORD);
            assertThat(context.drain(secured)).containsExactly("a");
        }
    }

    @Test
    void certificatesComeFromSecretsAndTheBrokerIsVerified() throws Exception {
        context.account.put("endpoint", kafka.tls);
        context.secrets.putAll(Map.of("cert", kafka.certificate, "key", kafka.key));
        assertThatThrownBy(() -> writeValues("untrusted"))
                .hasStackTraceContaining("SSL handshake failed");
        context.secrets.put("ca", "no certificate");
        assertThatThrownBy(() -> writeValues("unreadable"))
                .isInstanceOf(Unusable.class)
                .hasMessageContaining("PEM");
        context.secrets.put("ca", kafka.certificate);
        writeValues("a");
        assertThat(context.drain(source)).containsExactly("a");
    }

    @Test
    void workersSurviveAKillParkAtDeletedRecordsAndFindNewPartitions(@TempDir Path secrets)
            throws Exception {
        Files.writeString(secrets.resolve("kafka-user"), "app");
        Files.writeString(secrets.resolve("kafka-password"), LocalKafka.SCRAM_PASSWORD);
        Files.writeString(secrets.resolve("kafka-ca"), kafka.certificate);
        String documents =
                LocalWorkers.example("source: kafka")
                        .replaceFirst("endpoint: .*", "endpoint: " + kafka.sasl)
                        .replace("topic: orders", "start: latest, poll: 200ms, topic: " + topic);
        assertThat(documents).contains(kafka.sasl);
        try (LocalWorkers workers = new LocalWorkers()) {
            workers.hadron.applyYaml(documents);
            writeTo(0, "old", 1_000);
            writeTo(0, "a", workers.document("from-kafka").createdMs());
            writeValues("b");
            workers.start("w1", secrets);
            workers.records("orders", 2);
            workers.kill();
            writeValues("lost", "c");
            admin.deleteRecords(
                            Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(4)))
                    .all()
                    .get();
            workers.start("w2", secrets);
            Task parked = workers.parked("from-kafka");
            assertThat(parked.error()).contains("offsets 3 to 3", "onLoss");

            workers.kill();
            workers.hadron.applyYaml(documents.replace("poll:", "onLoss: continue, poll:"));
            workers.hadron.publish(
                    workers.document("from-kafka").owned(Owned.TASKS),
                    parked.at(parked.checkpoint()).event());
            workers.hadron.applyYaml(
                    "{kind: Stream, metadata: {name: in}}\n---\n{kind: Connector, metadata: {name: to-kafka}, spec: {sink: kafka, account: kafka, input: in, config: {topic: "
                            + topic
                            + "}}}");
            workers.start("w3", secrets);
            assertThat(workers.records("orders", 3))
                    .extracting(Message::valueText)
                    .containsExactly("a", "b", "c");

            grow();
            writeTo(1, "d", 1_000);
            assertThat(workers.records("orders", 4).getLast().valueText()).isEqualTo("d");
            workers.hadron.publish("in", Event.record("k", "e"));
            assertThat(workers.records("orders", 5).get(4).valueText()).isEqualTo("e");
        }
    }

    @Test
    void aReaderThatChangesItsPartitionSeeksAlsoAtAnEqualPosition() throws Exception {
        grow();
        writeTo(0, "a", 1);
        writeTo(1, "b", 1);
        writeTo(1, "c", 1);
        List<Split> splits = FakeContext.splits(source);
        try (var reader =
                new PartitionReader(
                        context, context.timeout, new KafkaAccount(context).settings())) {
            reader.assign(topic, splits.getFirst());
            LogPosition second = reader.read(LogPosition.at(0), context);
            reader.assign(topic, splits.getLast());
            assertThat(reader.read(second, context).offset()).isEqualTo(2);
        }
    }

    @Test
    void aRecordWithoutAKeyForACompactedTopicParksAlsoBehindValidOnes() throws Exception {
        admin.deleteTopics(List.of(topic)).all().get();
        create("cleanup.policy", "compact");
        assertThatThrownBy(() -> write(Event.record("k", "a"), Event.record(null, "b")))
                .isExactlyInstanceOf(Fatal.class)
                .hasMessageContaining("keys");
    }

    @Test
    void applyRefusesOtherSettingsWhicheverDocumentComesLast() {
        String account = "kind: Account\nmetadata: {name: a}\nspec:\n  config:\n    linger.ms: 1\n";
        String connector =
                "{kind: Stream, metadata: {name: in}}\n---\n{kind: Connector, metadata: {name: c}, spec: {sink: kafka, account: a, input: in, config: {topic: t}}}";
        String refusal = ": Account/default/a: config.linger.ms is not allowed";
        try (LocalHadron hadron = LocalHadron.start()) {
            hadron.applyYaml(account);
            assertThat(problems(hadron, connector)).contains(":3" + refusal);
            hadron.applyYaml(account.replace("linger.ms", "client.rack") + "---\n" + connector);
            assertThat(problems(hadron, account)).contains(":5" + refusal);
        }
    }

    private static String problems(LocalHadron hadron, String documents) {
        return assertThrows(HadronException.InvalidDdl.class, () -> hadron.applyYaml(documents))
                .problems()
                .toString();
    }

    @Test
    void theLagGrowsBehindARecordWithoutAKeyUntilItIsSkipped(@TempDir Path secrets)
            throws Exception {
        write(Event.record("a", "a"), Event.record(null, "keyless"), Event.record("b", "b"));
        try (LocalWorkers workers = new LocalWorkers()) {
            workers.hadron.applyYaml(
                    """
                    {kind: Account, metadata: {name: kafka}, spec: {endpoint: "%s"}}
                    ---
                    {kind: Stream, metadata: {name: out}, spec: {retention: {compact: true}}}
                    ---
                    kind: Connector
                    metadata: {name: c}
                    spec: {source: kafka, account: kafka, output: out, config: {topic: %s, poll: 1s}}
                    """
                            .formatted(kafka.plain, topic));
            workers.start("w", secrets);
            String error = workers.parked("c").error();
            assertThat(error).contains(topic + "-0", "offset 1");
            workers.awaitLag("c", 2);
            writeValues("c");
            assertThat(workers.awaitLag("c", 3).lagMs()).isPositive();
            workers.skip("c");
            assertThat(workers.records("out", 3))
                    .extracting(Message::valueText)
                    .containsExactly("a", "b", "c");
            workers.awaitLag("c", 0);
        }
    }

    @Test
    void recordsBeforeTheStartAreNoLag() throws Exception {
        writeTo(0, "old", 1_000);
        writeTo(0, "new", 3_000);
        assertThat(context.lag(source).records()).isEqualTo(2);
        context.start = new Start(Start.Kind.TIME, Instant.ofEpochSecond(2));
        assertThat(context.lag(source).records()).isOne();
    }
}
