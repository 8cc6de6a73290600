package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static io.hadron.server.fixture.InProcessBroker.until;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's Java clients of one cluster. Records are lines of partition, offset and key. */
final class KafkaUser implements AutoCloseable {
    static final Duration POLL = Duration.ofMillis(50);

    final Admin admin;
    private final TieredCluster cluster;
    private final KafkaProducer<String, String> producer;

    KafkaUser(TieredCluster cluster) {
        this.cluster = cluster;
        this.admin = Admin.create(settings());
        this.producer = producer();
    }

    Map<String, Object> settings(String... pairs) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", cluster.bootstrap());
        for (String pair : pairs) {
            settings.put(pair.split("=")[0], pair.split("=")[1]);
        }
        return settings;
    }

    KafkaProducer<String, String> producer(String... pairs) {
        return new KafkaProducer<>(settings(pairs), new StringSerializer(), new StringSerializer());
    }

    /** Starts at the beginning, and throws where another consumer would reset its position. */
    KafkaConsumer<String, String> consumer(List<TopicPartition> partitions, String... pairs) {
        Map<String, Object> settings = settings(pairs);
        settings.put("auto.offset.reset", "none");
        settings.putIfAbsent("fetch.max.wait.ms", "20");
        var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        return consumer;
    }

    String send(TopicPartition to, String key) {
        return send(producer, to, key, null);
    }

    String send(TopicPartition to, String key, long timeMs) {
        return send(producer, to, key, timeMs);
    }

    static String send(
            KafkaProducer<String, String> by, TopicPartition to, String key, Long timeMs) {
        var record =
                new ProducerRecord<>(to.topic(), to.partition(), timeMs, key, "x".repeat(5_000));
        return to + "@" + unchecked(() -> by.send(record).get()).offset() + "=" + key;
    }

    static List<String> poll(KafkaConsumer<String, String> consumer, int count) {
        List<String> lines = new ArrayList<>();
        patiently()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    consumer.poll(POLL).forEach(record -> lines.add(line(record)));
                    return lines.size() >= count;
                });
        return lines;
    }

    static String line(ConsumerRecord<String, String> record) {
        return record.topic()
                + "-"
                + record.partition()
                + "@"
                + record.offset()
                + "="
                + record.key();
    }

    long offset(TopicPartition of, OffsetSpec which) {
        return unchecked(() -> admin.listOffsets(Map.of(of, which)).partitionResult(of).get())
                .offset();
    }

    void awaitOnlyInTier(TopicPartition partition) {
        until(() ->
                offset(partition, OffsetSpec.earliestLocal())
                        == offset(partition, OffsetSpec.latest()));
    }

    @Override
    public void close() {
        producer.close();
        admin.close();
    }
}
