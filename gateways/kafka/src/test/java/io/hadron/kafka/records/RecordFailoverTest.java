package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.PATIENCE;
import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.records.Batches.batchOf;
import static io.hadron.kafka.records.Batches.batches;
import static io.hadron.kafka.records.RawTopic.EARLIEST;
import static io.hadron.kafka.records.RawTopic.LATEST;
import static io.hadron.kafka.records.RawTopic.PRODUCE;
import static io.hadron.kafka.records.RawTopic.assertError;
import static io.hadron.kafka.records.RawTopic.readFrom;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RecordFailoverTest {
    private final TestCluster cluster = TestCluster.three();
    private final String name = TestCluster.unique("failover");
    private final TopicPartition partition = new TopicPartition(name, 0);
    private int stoppedNode;

    String offsets() {
        return "spaced";
    }

    @BeforeEach
    void create() {
        cluster.apply("Stream", name, "replicas: 3, offsets: " + offsets());
    }

    /** Returns the stopped node, which the caller restarts. The test asks it nothing more. */
    int stopLeader() {
        stoppedNode = leader();
        cluster.stop(stoppedNode);
        return stoppedNode;
    }

    private int leader() {
        AtomicInteger tries = new AtomicInteger();
        until(() -> {
            int node = tries.incrementAndGet() % 3 + 1;
            if (node == stoppedNode) {
                return false;
            }
            try (RawTopic topic = at(node)) {
                return topic.list(LATEST).errorCode() == 0;
            }
        });
        return tries.get() % 3 + 1;
    }

    private RawTopic at(int node) {
        return new RawTopic(cluster.raw(node), name);
    }

    private KafkaConsumer<String, String> consumer() {
        Map<String, Object> config = cluster.clientConfig();
        config.putAll(
                Map.of("auto.offset.reset", "none", "group.id", name, "enable.auto.commit", false));
        var consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(partition));
        return consumer;
    }

    private KafkaProducer<String, String> producer() {
        Map<String, Object> config = cluster.clientConfig();
        config.put("batch.size", 100);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private static List<ConsumerRecord<String, String>> poll(
            KafkaConsumer<String, String> consumer, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            return records.size() >= count;
        });
        return records;
    }

    /** Waits for a state that nodes reach with a delay. An exception ends the wait. */
    private static void eventually(ThrowingRunnable check) {
        Awaitility.await().atMost(PATIENCE).pollInSameThread().untilAsserted(check);
    }

    /** The cluster may move the leader at any time, so a retriable refusal is no answer yet. */
    private <T> T askLeader(Function<RawTopic, T> request, Function<T, Short> code) {
        Callable<T> ask =
                () -> {
                    try (RawTopic topic = at(leader())) {
                        return request.apply(topic);
                    }
                };
        T answer =
                Awaitility.await()
                        .atMost(PATIENCE)
                        .pollInSameThread()
                        .until(ask, it -> !isRetriable(code.apply(it)));
        assertError(code.apply(answer), Errors.NONE);
        return answer;
    }

    private static boolean isRetriable(short code) {
        return Errors.forCode(code).exception() instanceof RetriableException;
    }

    /** Appends a batch, deletes the log up to its first record, and returns the new start. */
    long appendAndDeleteFirst(String... values) {
        var appended = askLeader(topic -> topic.produce(batchOf(values)), it -> it.errorCode());
        long start = appended.baseOffset() + 1;
        var deleted = askLeader(topic -> topic.deleteBefore(start), it -> it.errorCode());
        assertThat(deleted.lowWatermark()).isEqualTo(start);
        return start;
    }

    long offsetAt(long timestamp) {
        return askLeader(topic -> topic.list(timestamp), it -> it.errorCode()).offset();
    }

    @Test
    void aFollowerNamesTheLeader() {
        eventually(() -> {
            int leader = leader();
            try (RawTopic follower = at(leader % 3 + 1)) {
                ProduceResponseData produced =
                        follower.client().call(follower.producing(0, batchOf("a")), PRODUCE);
                var refusal =
                        produced.responses().iterator().next().partitionResponses().getFirst();
                if (refusal.errorCode() == 0 && leader() == leader) {
                    throw new IllegalStateException("a follower has accepted a batch");
                }
                assertError(refusal.errorCode(), Errors.NOT_LEADER_OR_FOLLOWER);
                assertThat(refusal.currentLeader().leaderId()).isEqualTo(leader);
                assertThat(produced.nodeEndpoints().find(leader).port())
                        .isEqualTo(cluster.node(leader).kafkaPort());

                FetchRequestData request = follower.fetching(readFrom(0, 0));
                request.topics().getFirst().setTopicId(follower.id());
                FetchResponseData fetched = follower.client().call(request, 16);
                assertThat(
                                fetched.responses()
                                        .getFirst()
                                        .partitions()
                                        .getFirst()
                                        .currentLeader()
                                        .leaderId())
                        .isEqualTo(leader);
                assertThat(fetched.nodeEndpoints().find(leader).port())
                        .isEqualTo(cluster.node(leader).kafkaPort());
            }
        });
    }

    @Test
    void noRecordIsLostOrRepeatedWhenTheLeaderStops() throws Exception {
        int leader = leader();
        try (var producer = producer();
                var consumer = consumer()) {
            List<Future<RecordMetadata>> acks = new ArrayList<>();
            acks.add(producer.send(new ProducerRecord<>(name, "0")));
            consumer.seek(partition, 0);
            var read = poll(consumer, 1);
            CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> cluster.stop(leader));
            until(() -> {
                boolean stopped = stop.isDone();
                for (int i = 0; i < 50; i++) {
                    acks.add(
                            producer.send(
                                    new ProducerRecord<>(name, Integer.toString(acks.size()))));
                }
                return stopped;
            });
            read.addAll(poll(consumer, acks.size() - 1));

            assertThat(read).hasSameSizeAs(acks);
            for (int i = 0; i < acks.size(); i++) {
                assertThat(read.get(i).value()).isEqualTo(Integer.toString(i));
                assertThat(read.get(i).offset()).isEqualTo(acks.get(i).get().offset());
            }
            assertThat(read.getLast().leaderEpoch()).isNotEqualTo(read.getFirst().leaderEpoch());
        } finally {
            cluster.restart(leader);
        }
    }

    @Test
    void anIdleConsumerSurvivesAFailOverRetentionAndARestart() throws Exception {
        ConsumerRecord<String, String> last;
        try (var producer = producer();
                var consumer = consumer()) {
            producer.send(new ProducerRecord<>(name, "old")).get();
            consumer.seek(partition, 0);
            last = poll(consumer, 1).getFirst();
            consumer.commitSync();
        }
        cluster.restart(leader());
        keepFor("1000");
        eventually(() -> assertEmptyAfter(last));
        cluster.restart(leader());
        eventually(() -> assertEmptyAfter(last));

        try (var producer = producer();
                var consumer = consumer()) {
            producer.send(
                            new ProducerRecord<>(
                                    name, 0, System.currentTimeMillis() + 3_600_000, null, "new"))
                    .get();
            assertThat(poll(consumer, 1)).extracting(ConsumerRecord::value).containsExactly("new");
        }
    }

    @Test
    void aDeletionInsideABatchSurvivesTheRestartOfEachNode() {
        long start = appendAndDeleteFirst("a", "b");
        for (int node = 1; node <= 3; node++) {
            cluster.restart(node);
            assertThat(offsetAt(EARLIEST)).isEqualTo(start);
        }
    }

    @Test
    void theFollowersConfirmADeletionWithoutAnAppend() {
        long end = appendAndDeleteFirst("a");
        assertThat(offsetAt(LATEST)).isEqualTo(end);
    }

    private void keepFor(String ms) throws Exception {
        var change =
                new AlterConfigOp(new ConfigEntry("retention.ms", ms), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(
                        Map.of(
                                new ConfigResource(ConfigResource.Type.TOPIC, name),
                                List.of(change)))
                .all()
                .get();
    }

    private void assertEmptyAfter(ConsumerRecord<String, String> last) {
        int epoch = last.leaderEpoch().orElseThrow();
        try (RawTopic topic = at(leader())) {
            assertThat(
                            List.of(
                                    topic.list(EARLIEST).offset(),
                                    topic.list(LATEST).offset(),
                                    topic.endOf(epoch).endOffset()))
                    .containsOnly(last.offset() + 1);
            assertThat(topic.endOf(epoch).leaderEpoch()).isEqualTo(epoch);
            assertThat(topic.endOf(Integer.MAX_VALUE).endOffset()).isEqualTo(-1);
            assertThat(topic.list(LATEST).leaderEpoch()).isGreaterThan(epoch);
            assertThat(batches(topic.fetch(last.offset() + 1))).isEmpty();
            // A trim to the end shows the rule without a wait for the term starts to age.
            assertThat(cluster.hadron().admin().trim(name, 0, -1)).isEqualTo(last.offset() + 1);
        }
    }
}
