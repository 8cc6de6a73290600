package io.hadron.bench.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads the committed records of a topic's first partition, and prints the size of each poll. Its
 * arguments are the broker and the topic.
 */
public final class KafkaTail {
    private KafkaTail() {}

    public static void main(String[] args) {
        Map<String, Object> config =
                Map.of(
                        "bootstrap.servers",
                        args[0],
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "max.poll.records",
                        10_000);
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(
                        config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition(args[1], 0)));
            while (!System.out.checkError()) {
                System.out.println(consumer.poll(Duration.ofSeconds(1)).count());
            }
        }
    }
}
