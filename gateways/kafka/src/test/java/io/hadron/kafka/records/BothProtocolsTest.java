package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.PATIENCE;
import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.records.Batches.batches;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Reader;
import io.hadron.client.StageOutcome;
import io.hadron.client.StartAt;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.proto.batch.Compression;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BothProtocolsTest {
    private static final int KEYS = 8;
    private static final String VALUE = "compressible ".repeat(50);

    private final TestCluster cluster = TestCluster.single();
    private final String topic = cluster.newTopic(3);

    private record Seen(
            int partition,
            long offset,
            long timestamp,
            @Nullable String key,
            @Nullable String value,
            @Nullable String header) {}

    private KafkaProducer<String, String> producer(String codec) {
        Map<String, Object> config = cluster.clientConfig();
        config.put("compression.type", codec);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    @Test
    void bothClientsWriteAndReadTheSameRecords() throws Exception {
        List<Seen> written = new ArrayList<>();
        for (CompressionType codec : CompressionType.values()) {
            writeAsKafka(codec.name, written);
        }
        for (Compression codec : List.of(Compression.NONE, Compression.LZ4, Compression.ZSTD)) {
            writeNatively(codec, written);
        }

        assertThat(readAsKafka(written.size())).containsExactlyInAnyOrderElementsOf(written);
        assertThat(readNatively(written.size())).containsExactlyInAnyOrderElementsOf(written);
        assertThat(written.stream().map(it -> it.key() + " in " + it.partition()).distinct())
                .hasSize(KEYS);
    }

    private void writeAsKafka(String codec, List<Seen> written) throws Exception {
        try (var producer = producer(codec)) {
            for (int i = 0; i < KEYS; i++) {
                long time = System.currentTimeMillis() - 1_000L * i;
                var record =
                        new ProducerRecord<>(topic, null, time, "clé-" + i, i == 0 ? null : VALUE);
                record.headers().add("codec", codec.getBytes(UTF_8));
                RecordMetadata at = producer.send(record).get();
                written.add(
                        new Seen(
                                at.partition(),
                                at.offset(),
                                time,
                                record.key(),
                                record.value(),
                                codec));
            }
        }
    }

    private void writeNatively(Compression codec, List<Seen> written) {
        try (var publisher =
                cluster.hadron()
                        .publisher(topic, PublisherOptions.defaults().withCompression(codec))) {
            for (int i = 0; i < KEYS; i++) {
                long time = System.currentTimeMillis() - 1_000L * i;
                String key = "clé-" + i;
                Event event = i == 0 ? Event.tombstone(key) : Event.record(key, VALUE);
                var at = publisher.publish(event.timestamp(time).header("codec", codec.name()));
                written.add(
                        new Seen(
                                at.partition(),
                                at.offset(),
                                time,
                                key,
                                i == 0 ? null : VALUE,
                                codec.name()));
            }
        }
    }

    private List<Seen> readAsKafka(int count) {
        List<Seen> seen = new ArrayList<>();
        try (var consumer =
                new KafkaConsumer<>(
                        cluster.clientConfig(),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.assign(
                    IntStream.range(0, 3).mapToObj(i -> new TopicPartition(topic, i)).toList());
            consumer.seekToBeginning(List.of());
            until(() -> {
                for (var it : consumer.poll(Duration.ofMillis(100))) {
                    seen.add(
                            new Seen(
                                    it.partition(),
                                    it.offset(),
                                    it.timestamp(),
                                    it.key(),
                                    it.value(),
                                    new String(it.headers().lastHeader("codec").value(), UTF_8)));
                }
                return seen.size() >= count;
            });
        }
        return seen;
    }

    private List<Seen> readNatively(int count) {
        List<Seen> seen = new ArrayList<>();
        try (Reader reader = cluster.hadron().reader(topic).from(StartAt.first()).open()) {
            while (seen.size() < count) {
                Message it = Objects.requireNonNull(reader.poll(PATIENCE));
                seen.add(
                        new Seen(
                                it.partition(),
                                it.offset(),
                                it.timestamp(),
                                it.keyText(),
                                it.isTombstone() ? null : it.valueText(),
                                it.header("codec")));
            }
        }
        return seen;
    }

    @Test
    void aKafkaProducerTriggersAPipeline() throws Exception {
        try (RawTopic paid = RawTopic.create(cluster, "");
                var producer = producer("gzip")) {
            cluster.apply(
                    """
                    kind: Pipeline
                    metadata: {name: %s}
                    spec:
                      input: %s
                      triggers: [order.created]
                      start: first
                      stages: [{name: charge, outputs: [{name: paid, stream: %s}]}]
                    """
                            .formatted(topic, topic, paid.name()));
            for (String type : List.of("order.viewed", "order.created")) {
                var record = new ProducerRecord<>(topic, "order-7", type);
                record.headers().add("ce_type", type.getBytes(UTF_8));
                producer.send(record).get();
            }
            try (var _ =
                    cluster.hadron()
                            .stage(topic, "charge")
                            .handle(task ->
                                    StageOutcome.done()
                                            .output(
                                                    "paid",
                                                    Event.ofType(
                                                            "order.paid",
                                                            "for " + task.root().valueText())))) {
                until(() -> !batches(paid.fetch(0)).isEmpty());
            }
            assertThat(
                            UTF_8.decode(
                                            batches(paid.fetch(0))
                                                    .getFirst()
                                                    .iterator()
                                                    .next()
                                                    .value())
                                    .toString())
                    .isEqualTo("for order.created");
        }
    }
}
