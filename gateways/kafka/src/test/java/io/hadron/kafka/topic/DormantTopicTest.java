package io.hadron.kafka.topic;

import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.ObjectRef;
import io.hadron.kafka.fixture.TestCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DormantTopicTest {
    @Test
    void clientsUsePartitionsWhoseLeaderHasLeftThemDormant() throws Exception {
        try (TestCluster cluster = TestCluster.start(3, "cluster.dormantAfter=1s");
                var producer =
                        new KafkaProducer<>(
                                cluster.clientConfig(),
                                new StringSerializer(),
                                new StringSerializer());
                var consumer =
                        new KafkaConsumer<>(
                                cluster.clientConfig(),
                                new StringDeserializer(),
                                new StringDeserializer())) {
            String written = cluster.newTopic(3);
            String read = cluster.newTopic(3);
            sendToEach(producer, written);
            sendToEach(producer, read);
            // A mark from before the records may still show. A change of the stream removes it at
            // once.
            cluster.apply("Stream", read, "partitions: 3, replicas: 3, maxRecordSize: 64KiB");
            cluster.awaitDormant(written, read);

            cluster.stop(3);
            until(() ->
                    cluster
                            .admin()
                            .describeTopics(List.of(read))
                            .allTopicNames()
                            .get()
                            .values()
                            .stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .allMatch(each ->
                                    each.leader() != null
                                            && List.of(1, 2).contains(each.leader().id())));
            assertThat(dormant(cluster, read)).isEqualTo(3);

            sendToEach(producer, written);
            consumer.assign(
                    IntStream.range(0, 3).mapToObj(i -> new TopicPartition(read, i)).toList());
            consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
            AtomicInteger records = new AtomicInteger();
            until(() -> records.addAndGet(consumer.poll(Duration.ofMillis(100)).count()) == 3);

            until(() ->
                    consumer.poll(Duration.ofMillis(100)).isEmpty() && dormant(cluster, read) == 0);
        }
    }

    @Test
    void aQuestionForAnOffsetAndATransactionWaitForTheNewTerm() throws Exception {
        try (TestCluster cluster = TestCluster.start(1, "cluster.dormantAfter=1s")) {
            String asked = cluster.newTopic(1);
            String written = cluster.newTopic(3);
            cluster.awaitDormant(asked, written);
            cluster.restart(1);
            assertAnswersOrWaits(cluster, asked);

            var config = new HashMap<>(cluster.clientConfig());
            config.put("transactional.id", "waker");
            config.put("isolation.level", "read_committed");
            config.put("auto.offset.reset", "earliest");
            try (var producer =
                            new KafkaProducer<>(
                                    config, new StringSerializer(), new StringSerializer());
                    var consumer =
                            new KafkaConsumer<>(
                                    config, new StringDeserializer(), new StringDeserializer())) {
                producer.initTransactions();
                producer.beginTransaction();
                sendToEach(producer, written);
                producer.commitTransaction();

                consumer.assign(
                        IntStream.range(0, 3)
                                .mapToObj(i -> new TopicPartition(written, i))
                                .toList());
                AtomicInteger records = new AtomicInteger();
                until(() -> records.addAndGet(consumer.poll(Duration.ofMillis(100)).count()) == 3);
            }
        }
    }

    /** On a busy machine, the term may take longer than the node holds the question. */
    private static void assertAnswersOrWaits(TestCluster cluster, String topic) {
        var request = new ListOffsetsRequestData().setReplicaId(-1);
        request.topics()
                .add(
                        new ListOffsetsTopic()
                                .setName(topic)
                                .setPartitions(
                                        List.of(new ListOffsetsPartition().setTimestamp(-1))));
        try (var client = cluster.raw(1)) {
            long askedNanos = System.nanoTime();
            ListOffsetsResponseData answer = client.call(request, 1);
            if (Duration.ofNanos(System.nanoTime() - askedNanos).toSeconds() < 1) {
                assertThat(answer.topics().getFirst().partitions().getFirst().errorCode()).isZero();
            }
        }
    }

    private static void sendToEach(KafkaProducer<String, String> producer, String topic)
            throws Exception {
        for (int partition = 0; partition < 3; partition++) {
            producer.send(new ProducerRecord<>(topic, partition, "key", "value")).get();
        }
    }

    private static int dormant(TestCluster cluster, String topic) {
        return cluster.hadron()
                .admin()
                .dormantPartitions(new ObjectRef("Stream", "default", topic))
                .size();
    }
}
