package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Collects the committed records of a topic with Kafka's Java client, across all kills. */
final class Topic implements AutoCloseable {
    final String name;

    private final Scene scene;
    private final KafkaConsumer<String, String> consumer;
    private final List<TopicPartition> partitions;
    private final List<Row> rows = new ArrayList<>();
    private final BitSet keys = new BitSet();

    Topic(Scene scene, String name) {
        this.scene = scene;
        this.name = name;
        scene.await(
                "the topic " + name, () -> scene.admin.listTopics().names().get().contains(name));
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        scene.brokers(),
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "none",
                        "max.poll.records",
                        100_000);
        consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        partitions =
                IntStream.range(0, Scene.PARTITIONS)
                        .mapToObj(index -> new TopicPartition(name, index))
                        .toList();
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
    }

    /** Returns the records so far. */
    List<Row> poll() {
        for (var record : consumer.poll(Duration.ofMillis(50))) {
            rows.add(Row.of(record));
            keys.set(rows.getLast().key());
        }
        return List.copyOf(rows);
    }

    /** Waits for all keys below {@code count}. */
    void awaitKeys(int count) {
        scene.await(
                count + " keys in " + name,
                () -> {
                    poll();
                    return keys.nextClearBit(0) >= count;
                });
    }

    /**
     * Returns all records, once nobody writes. Checks that no transaction hangs, and that Hadron's
     * own client reads the same.
     */
    List<Row> readAll() throws Exception {
        var latest =
                partitions.stream()
                        .collect(Collectors.toMap(place -> place, _ -> OffsetSpec.latest()));
        var ends = scene.admin.listOffsets(latest).all().get();
        scene.await(
                "the end of " + name,
                () -> {
                    poll();
                    return partitions.stream()
                            .allMatch(
                                    place -> consumer.position(place) >= ends.get(place).offset());
                });
        assertThat(byPartition(scene.cluster.readNatively(name)))
                .as("the records of a native reader")
                .isEqualTo(byPartition(rows));
        return List.copyOf(rows);
    }

    private static List<Row> byPartition(List<Row> rows) {
        return rows.stream().sorted(Comparator.comparingInt(Row::partition)).toList();
    }

    /** Returns the leader of each partition. */
    List<Node> leaders() {
        List<Node> leaders = new ArrayList<>();
        scene.await(
                "the leaders of " + name,
                () -> {
                    leaders.clear();
                    var described = scene.admin.describeTopics(List.of(name)).allTopicNames().get();
                    described
                            .get(name)
                            .partitions()
                            .forEach(partition -> leaders.add(partition.leader()));
                    return leaders.stream().allMatch(leader -> leader != null && !leader.isEmpty());
                });
        return leaders;
    }

    /** Returns the offset of a partition's first record from a time on, or -1. */
    long offsetAt(TopicPartition place, long timeMs) {
        var found = consumer.offsetsForTimes(Map.of(place, timeMs)).get(place);
        return found == null ? -1 : found.offset();
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
