package io.hadron.kafka.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Kafka's own producer and consumer. */
class ExactlyOnceTest {
    private final TestCluster node = TestCluster.single();
    private final String id = TestCluster.unique("copier");

    private Map<String, Object> config(Map<String, Object> own) {
        Map<String, Object> config = node.clientConfig();
        config.putAll(own);
        return config;
    }

    @Test
    void recordsAndOffsetsCommitOrAbortTogether() {
        TopicPartition input = new TopicPartition(node.newTopic(1), 0);
        TopicPartition output = new TopicPartition(node.newTopic(1), 0);
        var writing = config(Map.of("transactional.id", id, "transaction.timeout.ms", 600_000));
        var reading =
                config(
                        Map.of(
                                "group.id",
                                id,
                                "isolation.level",
                                "read_committed",
                                "enable.auto.commit",
                                false,
                                "auto.offset.reset",
                                "earliest"));
        try (var producer =
                        new KafkaProducer<>(
                                writing, new StringSerializer(), new StringSerializer());
                var consumer =
                        new KafkaConsumer<>(
                                reading, new StringDeserializer(), new StringDeserializer())) {
            producer.initTransactions();
            for (int offset = 0; offset < 6; offset++) {
                producer.beginTransaction();
                var _ = producer.send(new ProducerRecord<>(output.topic(), "r" + offset));
                producer.sendOffsetsToTransaction(
                        Map.of(input, new OffsetAndMetadata(offset)), consumer.groupMetadata());
                producer.flush();
                if (offset % 2 == 0) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
                assertThat(consumer.committed(Set.of(input)))
                        .containsEntry(input, new OffsetAndMetadata(offset / 2 * 2L));
            }
            assertThat(new RawProducer(() -> node.raw(1), id, 2).describe().producerEpoch())
                    .as("the client has chosen transaction version 2")
                    .isGreaterThanOrEqualTo((short) 6);
            consumer.assign(List.of(output));
            List<String> values = new ArrayList<>();
            TestCluster.until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return consumer.position(output) == 13; // a term start, six records, six markers
            });
            assertThat(values).containsExactly("r0", "r2", "r4");
        }
    }
}
