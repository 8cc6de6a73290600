package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.client.internal.admin.MirrorRow;
import io.hadron.fixtures.kafka.RealKafka;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every kind of Kafka's logs is copied exactly, while brokers and nodes are killed. */
@Tag("slow")
@Tag("campaign")
class LinkKillsTest {
    private static final int ROUNDS = Integer.getInteger("hadron.kill.rounds", 2);
    private static final long HIGH_START = (1L << 32) + 1_000;
    private static final List<String> LOADED = List.of("orders", "stamped", "ancient");
    private static final List<String> TOPICS = List.of("orders", "stamped", "ancient", "table");

    private final AtomicLong commits = new AtomicLong();
    private volatile boolean ending;

    @Test
    void offsetsTimestampsAndBytesAreEqual(@TempDir Path folder) throws Exception {
        try (RealKafka kafka =
                        RealKafka.start(
                                folder, 2, "log.cleaner.backoff.ms=200", "log.retention.ms=-1");
                Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.brokers()));
                Cluster cluster = new Cluster("link-kills");
                ExecutorService threads = Executors.newCachedThreadPool()) {
            createTopics(admin);
            compact(kafka.brokers());
            kafka.kill(1);
            plantOldFormats(kafka.data(1).resolve("ancient-0"));
            kafka.restart(1);
            cluster.heal();
            try (HadronClient client = HadronClient.connect(cluster.url())) {
                apply(client, "Link", "old", "url: 'kafka://" + kafka.brokers() + "'");
                TOPICS.forEach(topic ->
                        apply(client, "Stream", topic, "replicas: 3, mirror: {link: old}"));
                Future<?> load = threads.submit(() -> produce(kafka.brokers()));
                try {
                    for (int round = 0; round < ROUNDS; round++) {
                        awaitCommits(load);
                        awaitReplicas(admin);
                        cluster.kill(1 + round % 3);
                        awaitCommits(load);
                        kafka.restart(1 + round % 2);
                        cluster.heal();
                    }
                    awaitCommits(load);
                } finally {
                    ending = true;
                }
                load.get();
                LinkCalls links = ClientTools.of(client.admin()).links();
                assertThat(
                                patiently()
                                        .until(
                                                () ->
                                                        links.status(
                                                                "old",
                                                                List.of(),
                                                                LinkCalls.Probe.SOURCE_NOW),
                                                rows ->
                                                        rows.stream()
                                                                .allMatch(MirrorRow::isCaughtUp)))
                        .allMatch(row -> row.lostOffsets() == 0 && row.unprovenAt() == 0);
            }
            for (String topic : TOPICS) {
                List<String> original = read(kafka.brokers(), topic);
                assertThat(read(cluster.brokers(), topic)).isEqualTo(original);
                // After the kill of its only replica, Kafka itself has served aborted records of
                // the planted log.
                if (!topic.equals("ancient")) {
                    assertThat(original).noneMatch(line -> line.contains("aborted"));
                }
                System.out.println(topic + ": " + original.size() + " equal lines");
            }
            assertThat(read(cluster.brokers(), "ancient"))
                    .anyMatch(line -> line.startsWith("0@" + HIGH_START + " -1 "));
            cluster.checkRuns();
        }
    }

    private static ConditionFactory patiently() {
        return Awaitility.await().atMost(Scene.PATIENCE).pollInSameThread();
    }

    private static void apply(HadronClient client, String kind, String name, String spec) {
        client.admin()
                .apply(
                        ChangeSet.of(
                                name,
                                "{kind: "
                                        + kind
                                        + ", metadata: {name: "
                                        + name
                                        + "}, spec: {"
                                        + spec
                                        + "}}"));
    }

    private static void createTopics(Admin admin) throws Exception {
        admin.createTopics(
                        List.of(
                                new NewTopic("orders", 6, (short) 2),
                                new NewTopic("stamped", 3, (short) 2)
                                        .configs(Map.of("message.timestamp.type", "LogAppendTime")),
                                new NewTopic("ancient", Map.of(0, List.of(1))),
                                new NewTopic("table", Map.of(0, List.of(1)))
                                        .configs(
                                                Map.of(
                                                        "cleanup.policy",
                                                        "compact",
                                                        "segment.ms",
                                                        "1",
                                                        "min.cleanable.dirty.ratio",
                                                        "0"))))
                .all()
                .get();
    }

    private static KafkaProducer<String, String> producer(String brokers, String codec) {
        var producer =
                new KafkaProducer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers",
                                brokers,
                                "compression.type",
                                codec,
                                "transactional.id",
                                codec,
                                "transaction.timeout.ms",
                                300_000,
                                "max.block.ms",
                                300_000),
                        new StringSerializer(),
                        new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    /** Leaves holes, thinned batches, and tombstones with a delete horizon. */
    private static void compact(String brokers) {
        try (var producer = producer(brokers, "lz4")) {
            for (int i = 0; i < 10; i++) {
                producer.beginTransaction();
                var _ =
                        producer.send(
                                new ProducerRecord<>("table", "hot", i < 9 ? "replaced" : "last"));
                if (i % 3 == 0) {
                    var _ =
                            producer.send(
                                    new ProducerRecord<>(
                                            "table", "key-" + i, i % 2 == 0 ? null : "kept"));
                }
                producer.commitTransaction();
            }
            patiently()
                    .until(() -> {
                        producer.beginTransaction();
                        var _ =
                                producer.send(
                                        new ProducerRecord<>(
                                                "table", UUID.randomUUID().toString(), ""));
                        producer.commitTransaction();
                        return read(brokers, "table").stream()
                                .noneMatch(line -> line.contains("replaced"));
                    });
        }
    }

    /** Today's brokers serve the formats 0 and 1, but no longer write them. */
    private static void plantOldFormats(Path log) throws IOException {
        try (var files = Files.newDirectoryStream(log, "{0*,leader-epoch-checkpoint}")) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        long offset = HIGH_START;
        try (OutputStream segment =
                Files.newOutputStream(
                        log.resolve(String.format(Locale.ROOT, "%020d.log", offset)))) {
            for (byte format = 0; format <= 1; format++) {
                for (String codec : List.of("none", "gzip", "snappy", "lz4")) {
                    var one =
                            new SimpleRecord(
                                    1_400_000_000_000L,
                                    Utils.utf8(codec),
                                    Utils.utf8("format " + format));
                    segment.write(
                            Utils.toArray(
                                    MemoryRecords.withRecords(
                                                    format,
                                                    offset,
                                                    Compression.of(codec).build(),
                                                    one,
                                                    one)
                                            .buffer()));
                    offset += 3;
                }
            }
        }
    }

    /** The transactions of all codecs overlap, and every third one is aborted. */
    private void produce(String brokers) {
        var producers =
                Stream.of("none", "gzip", "snappy", "lz4", "zstd")
                        .map(codec -> producer(brokers, codec))
                        .toList();
        try {
            for (int turn = 0; !ending; turn++) {
                for (int i = 0; i < producers.size(); i++) {
                    send(producers.get(i), ((turn + i) % 3 == 0 ? "aborted " : "kept ") + turn);
                }
                for (int i = 0; i < producers.size(); i++) {
                    if ((turn + i) % 3 == 0) {
                        producers.get(i).abortTransaction();
                    } else {
                        producers.get(i).commitTransaction();
                        commits.incrementAndGet();
                    }
                }
            }
        } finally {
            producers.forEach(producer -> producer.close(Duration.ZERO));
        }
    }

    private static void send(KafkaProducer<String, String> producer, String value) {
        producer.beginTransaction();
        for (int i = 0; i < 60; i++) {
            var record = new ProducerRecord<>(LOADED.get(i % 3), "key-" + i, value);
            record.headers().add("n", new byte[] {(byte) i});
            var _ = producer.send(record);
        }
        producer.flush();
    }

    private void awaitCommits(Future<?> load) {
        long goal = commits.get() + 20;
        patiently().until(() -> load.isDone() || commits.get() >= goal);
    }

    private static void awaitReplicas(Admin admin) {
        patiently()
                .ignoreExceptions()
                .until(() ->
                        admin.describeTopics(TOPICS).allTopicNames().get().values().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .allMatch(each -> each.isr().size() == each.replicas().size()));
    }

    private static List<String> read(String brokers, String topic) {
        try (var consumer =
                new KafkaConsumer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers",
                                brokers,
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest",
                                "max.poll.records",
                                100_000,
                                "fetch.max.wait.ms",
                                20),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            var places =
                    consumer.partitionsFor(topic).stream()
                            .map(each -> new TopicPartition(topic, each.partition()))
                            .toList();
            consumer.assign(places);
            Map<TopicPartition, Long> ends = consumer.endOffsets(places);
            List<String> lines = new ArrayList<>();
            ends.forEach((place, end) ->
                    lines.add(place + " from " + consumer.position(place) + " to " + end));
            patiently()
                    .until(() -> {
                        for (var each : consumer.poll(Duration.ofMillis(50))) {
                            lines.add(
                                    each.partition()
                                            + "@"
                                            + each.offset()
                                            + " "
                                            + each.timestamp()
                                            + " "
                                            + (each.timestampType()
                                                    == TimestampType.LOG_APPEND_TIME)
                                            + " "
                                            + each.key()
                                            + "="
                                            + each.value()
                                            + List.of(each.headers().toArray()));
                        }
                        return ends.entrySet().stream()
                                .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
                    });
            return lines.stream().sorted().toList();
        }
    }
}
