package io.hadron.harness.workload;

import io.hadron.harness.cluster.Contact;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Makes Kafka's clients for a load. Retries and their delays are the client's defaults. */
final class KafkaClients {
    static final Duration POLL = Duration.ofMillis(50);
    private static final Duration END_WITHIN = Duration.ofMinutes(1);

    private KafkaClients() {}

    static KafkaProducer<String, String> producer(
            Contact contact, String name, Map<String, ?> more) {
        Map<String, Object> settings = settings(contact, name, more);
        settings.put("max.block.ms", 240_000);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    static KafkaConsumer<String, String> consumer(
            Contact contact, String name, Map<String, ?> more) {
        Map<String, Object> settings = settings(contact, name, more);
        settings.put("isolation.level", "read_committed");
        settings.put("enable.auto.commit", false);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static Map<String, Object> settings(Contact contact, String name, Map<String, ?> more) {
        Map<String, Object> all = new HashMap<>(contact.kafka());
        all.put("client.id", name);
        all.put("metric.reporters", "");
        // Only this timeout tells the client that a paused node is gone. The default is 30 s.
        all.put("request.timeout.ms", 3_000);
        all.putAll(more);
        return all;
    }

    /** Reads a stream from its start while the condition holds, and then to its end. */
    static void read(
            Contact contact,
            String stream,
            BooleanSupplier goesOn,
            Consumer<ConsumerRecord<String, String>> seen) {
        try (var reader = consumer(contact, "reader", Map.of("auto.offset.reset", "none"))) {
            List<TopicPartition> partitions =
                    reader.partitionsFor(stream).stream()
                            .map(each -> new TopicPartition(stream, each.partition()))
                            .toList();
            reader.assign(partitions);
            reader.seekToBeginning(partitions);
            while (goesOn.getAsBoolean()) {
                reader.poll(POLL).forEach(seen);
            }
            Map<TopicPartition, Long> ends = reader.endOffsets(partitions);
            long deadline = System.nanoTime() + END_WITHIN.toNanos();
            while (ends.entrySet().stream()
                    .anyMatch(end -> reader.position(end.getKey()) < end.getValue())) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException("Kafka's consumer does not reach " + ends);
                }
                reader.poll(POLL).forEach(seen);
            }
        }
    }
}
