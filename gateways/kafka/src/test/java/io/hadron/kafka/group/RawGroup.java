package io.hadron.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** One group, reached without a client's logic. Each request finds the coordinator anew. */
@SuppressWarnings("TypeParameterUnusedInFormals") // the request decides the answer's type
record RawGroup(TestCluster cluster, String id, String token) {
    private static final Set<Errors> PASSING =
            Set.of(
                    Errors.NOT_COORDINATOR,
                    Errors.COORDINATOR_LOAD_IN_PROGRESS,
                    Errors.COORDINATOR_NOT_AVAILABLE);

    RawGroup(TestCluster cluster) {
        this(cluster, TestCluster.unique("group"), cluster.adminToken());
    }

    FindCoordinatorResponseData find() {
        try (RawClient client = cluster.raw(1)) {
            return client.call(new FindCoordinatorRequestData().setKey(id), 3);
        }
    }

    int coordinator() {
        return repeat(this::find, found -> found.errorCode() == 0).nodeId();
    }

    /** Repeats the request while its coordinator moves or loads. */
    <A extends AbstractResponse> A call(ApiMessage request, int version) {
        return repeat(
                () -> this.<A>callAt(coordinator(), request, version),
                answer -> Collections.disjoint(answer.errorCounts().keySet(), PASSING));
    }

    <A extends AbstractResponse> A callAt(int node, ApiMessage request, int version) {
        try (RawClient client = cluster.raw(node, token)) {
            client.send(request, version);
            return client.receive();
        }
    }

    Set<Errors> errors(ApiMessage request, int version) {
        return call(request, version).errorCounts().keySet();
    }

    OffsetCommitRequestData commitOf(String topic, int partition, long offset) {
        var one =
                new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition)
                        .setCommittedOffset(offset);
        return new OffsetCommitRequestData()
                .setGroupId(id)
                .setTopics(
                        List.of(
                                new OffsetCommitRequestTopic()
                                        .setName(topic)
                                        .setPartitions(List.of(one))));
    }

    void commit(String topic, int partition, long offset) {
        assertThat(errors(commitOf(topic, partition, offset), 9)).containsOnly(Errors.NONE);
    }

    OffsetFetchRequestData fetchOfAll() {
        return new OffsetFetchRequestData().setGroupId(id).setTopics(null);
    }

    OffsetFetchRequestData fetchOf(String topic) {
        return fetchOfAll()
                .setTopics(
                        List.of(
                                new OffsetFetchRequestTopic()
                                        .setName(topic)
                                        .setPartitionIndexes(List.of(0))));
    }

    /** Returns the offsets by {@code TOPIC/PARTITION}. */
    Map<String, Long> offsets() {
        OffsetFetchResponse answer = call(fetchOfAll(), 7);
        assertThat(answer.data().errorCode()).isZero();
        Map<String, Long> offsets = new HashMap<>();
        for (var topic : answer.data().topics()) {
            topic.partitions()
                    .forEach(each ->
                            offsets.put(
                                    topic.name() + "/" + each.partitionIndex(),
                                    each.committedOffset()));
        }
        return offsets;
    }

    /** Takes further settings as {@code KEY=VALUE}. */
    KafkaConsumer<String, String> consumer(String protocol, String... settings) {
        Map<String, Object> config = cluster.clientConfig(token);
        config.putAll(
                Map.of(
                        "group.id",
                        id,
                        "group.protocol",
                        protocol,
                        "enable.auto.commit",
                        false,
                        "auto.offset.reset",
                        "earliest",
                        "fetch.max.wait.ms",
                        50));
        if (protocol.equals("classic")) {
            config.put("heartbeat.interval.ms", 100);
        }
        Stream.of(settings)
                .map(setting -> setting.split("=", 2))
                .forEach(pair -> config.put(pair[0], pair[1]));
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    void publish(String topic, int partition, String... values) {
        try (var producer =
                new KafkaProducer<>(
                        cluster.clientConfig(), new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                assertThat(producer.send(new ProducerRecord<>(topic, partition, null, value)))
                        .succeedsWithin(TestCluster.PATIENCE);
            }
        }
    }

    /** Polls until the consumer has received this many records. */
    static List<String> take(KafkaConsumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        TestCluster.until(() -> {
            consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
            return values.size() >= count;
        });
        return values;
    }

    /** Polls once, and returns the consumer's partitions. */
    static Set<TopicPartition> assigned(KafkaConsumer<String, String> consumer) {
        consumer.poll(Duration.ofMillis(20));
        return consumer.assignment();
    }

    static <T> T repeat(Callable<T> step, Predicate<T> done) {
        AtomicReference<T> last = new AtomicReference<>();
        TestCluster.until(() -> {
            last.set(step.call());
            return done.test(last.get());
        });
        return Objects.requireNonNull(last.get());
    }
}
