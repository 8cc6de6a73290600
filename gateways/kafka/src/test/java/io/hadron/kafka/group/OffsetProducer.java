package io.hadron.kafka.group;

import io.hadron.kafka.fixture.TestCluster;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;

/** Commits a group's offset of partition 0 in transactions. */
final class OffsetProducer implements AutoCloseable {
    final String id = TestCluster.unique("producer");
    private final RawGroup group;
    private final String topic;
    private final KafkaProducer<String, String> producer;

    OffsetProducer(RawGroup group, String topic) {
        this.group = group;
        this.topic = topic;
        Map<String, Object> config = group.cluster().clientConfig();
        config.putAll(Map.of("transactional.id", id, "transaction.timeout.ms", 900_000));
        producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
    }

    void begin(long offset) {
        producer.beginTransaction();
        try (var consumer = group.consumer("classic")) {
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)),
                    consumer.groupMetadata());
        }
    }

    void end(boolean commit) {
        if (commit) {
            producer.commitTransaction();
        } else {
            producer.abortTransaction();
        }
        TestCluster.until(() -> !isPending());
    }

    boolean isPending() {
        return group.errors(group.fetchOf(topic).setRequireStable(true), 7)
                .contains(Errors.UNSTABLE_OFFSET_COMMIT);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
