package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.until;
import static io.hadron.tier.KafkaUser.POLL;
import static io.hadron.tier.KafkaUser.poll;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A consumer checks its position with each new leader, which may have forgotten the old terms. */
@Tag("campaign")
class KafkaEpochsTest {
    @Test
    void aReplicaWithoutTheOldTermsShowsNoTruncation() throws Exception {
        try (var cluster = new TieredCluster(3, TieredCluster.KAFKA);
                var kafka = new KafkaUser(cluster)) {
            var topic = new TopicPartition("epochs", 0);
            cluster.apply("Stream", "epochs", "replicas: 1, retention: {local: {time: 1s}}");
            List<String> sent =
                    new ArrayList<>(List.of(kafka.send(topic, "a"), kafka.send(topic, "b")));
            int first = partition(kafka).leader().id();
            cluster.restart(first);
            sent.add(kafka.send(topic, "c"));
            kafka.awaitOnlyInTier(topic);
            cluster.apply("Stream", "epochs", "replicas: 3, retention: {local: {time: 1s}}");
            until(() -> partition(kafka).isr().size() == 3);
            cluster.stop(first);
            sent.add(kafka.send(topic, "d"));

            try (var consumer = kafka.consumer(List.of(topic))) {
                List<ConsumerRecord<String, String>> records = new ArrayList<>();
                until(() -> {
                    consumer.poll(POLL).forEach(records::add);
                    return records.size() >= sent.size();
                });
                assertThat(records).map(KafkaUser::line).isEqualTo(sent);
                for (int i = 1; i < sent.size(); i++) {
                    var before = records.get(i - 1);
                    assertThat(before.leaderEpoch()).isPresent();
                    consumer.seek(
                            topic,
                            new OffsetAndMetadata(before.offset() + 1, before.leaderEpoch(), ""));
                    assertThat(poll(consumer, sent.size() - i))
                            .isEqualTo(sent.subList(i, sent.size()));
                }
            }
            assertThat(
                            kafka.admin
                                    .listOffsets(Map.of(topic, OffsetSpec.forTimestamp(1)))
                                    .partitionResult(topic)
                                    .get()
                                    .leaderEpoch())
                    .isEmpty();
        }
    }

    private static TopicPartitionInfo partition(KafkaUser kafka) throws Exception {
        return kafka.admin
                .describeTopics(List.of("epochs"))
                .allTopicNames()
                .get()
                .get("epochs")
                .partitions()
                .getFirst();
    }
}
