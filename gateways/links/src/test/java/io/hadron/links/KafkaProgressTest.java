package io.hadron.links;

import static io.hadron.links.ProgressSteps.awaitProblem;
import static io.hadron.links.ProgressSteps.progress;
import static io.hadron.links.ProgressSteps.promote;
import static io.hadron.links.ProgressSteps.restore;
import static io.hadron.links.ProgressSteps.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.launch.LocalPorts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka's own clients, on two clusters with listeners. */
@Tag("slow")
class KafkaProgressTest {
    private static final Map<Site, Integer> PORTS = new HashMap<>();
    private static Site east;
    private static Site west;

    @BeforeAll
    static void start() {
        east = site();
        west = site();
    }

    private static Site site() {
        int port = LocalPorts.free();
        Site site =
                new Site(
                        1,
                        "kafka.enabled=true",
                        "kafka.port=" + port,
                        "kafka.initialRebalanceDelay=0s");
        PORTS.put(site, port);
        return site;
    }

    @AfterAll
    static void stop() {
        west.close();
        east.close();
    }

    private static Map<String, Object> settings(Site site, String... pairs) {
        Map<String, Object> all =
                new HashMap<>(Map.of("bootstrap.servers", "127.0.0.1:" + PORTS.get(site)));
        Stream.of(pairs).map(pair -> pair.split("=", 2)).forEach(pair -> all.put(pair[0], pair[1]));
        return all;
    }

    private static KafkaConsumer<String, String> consumer(Site site, String group) {
        return new KafkaConsumer<>(
                settings(
                        site,
                        "group.id=" + group,
                        "enable.auto.commit=false",
                        "auto.offset.reset=earliest",
                        "max.poll.records=1",
                        "fetch.max.wait.ms=20"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static List<String> take(KafkaConsumer<String, String> consumer, int count) {
        return Stream.generate(() -> consumer.poll(Site.PATIENCE).iterator().next().value())
                .limit(count)
                .toList();
    }

    private static Map<TopicPartition, OffsetAndMetadata> at(
            String topic, int partition, long offset) {
        return Map.of(
                new TopicPartition(topic, partition),
                new OffsetAndMetadata(offset, Optional.of(40), "note"));
    }

    private static void commit(
            Site site, String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        try (var consumer = consumer(site, group)) {
            consumer.commitSync(offsets);
        }
    }

    private static void deleteGroup(Site site, String group) {
        site.admin().kafkaGroups().delete(group);
    }

    private static void mirror(String topic, boolean all) {
        east.apply("Stream", topic, "");
        east.publish(topic, "a", "b", "c", "d");
        west.link(topic, east.url());
        west.apply("Stream", topic, "mirror: {link: " + topic + ", kafkaGroups: " + all + "}");
    }

    private static List<String> synced(String topic) {
        west.awaitCaughtUp(topic);
        return progress(west, topic);
    }

    @Test
    void aConsumerGoesOnAfterThePromotion() {
        mirror("orders", true);
        west.awaitCaughtUp("orders");
        try (var consumer = consumer(east, "Billing Service")) {
            consumer.subscribe(List.of("orders"));
            assertThat(take(consumer, 2)).containsExactly("a", "b");
            consumer.commitSync(at("orders", 0, 3));
        }
        west.awaitCaughtUp("orders");
        promote(west, "orders");
        west.publish("orders", "e");

        try (var consumer = consumer(west, "Billing Service")) {
            assertThat(consumer.committed(Set.of(new TopicPartition("orders", 0))).values())
                    .containsExactly(new OffsetAndMetadata(3, "note"));
            consumer.subscribe(List.of("orders"));
            assertThat(take(consumer, 3)).containsExactly("c", "d", "e");
        }
    }

    @Test
    void offsetsStayWithinTheMirrorAndFollowANewGroup() {
        mirror("ends", true);
        commit(east, "ends", at("ends", 0, 1_000));
        assertThat(synced("ends")).containsExactly("ends/0@5[]");
        assertThat(rows(west, "ends").getFirst().metadata()).isEmpty();

        west.admin().trim("ends", 0, 3);
        commit(east, "ends", at("ends", 0, 1));
        assertThat(synced("ends")).containsExactly("ends/0@3[]");

        deleteGroup(east, "ends");
        east.apply("Stream", "ends", "partitions: 2");
        commit(east, "ends", at("ends", 1, 0));
        assertThat(synced("ends")).containsExactly("ends/1@0[]");
    }

    @Test
    void aNamedGroupFollowsUnlessItWorksOnTheMirror() {
        mirror("named", false);
        commit(east, "audit", at("named", 0, 2));
        commit(east, "unnamed", at("named", 0, 2));
        west.apply("Group", "audit", "stream: named, mirror: true");
        String document = "audit/0@0[]";
        assertThat(synced("named")).containsExactly(document, "audit/0@2[]");
        try (var share =
                new KafkaShareConsumer<>(
                        settings(west, "group.id=audit"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            share.subscribe(List.of("named"));
            assertThatThrownBy(() -> Site.until(() -> !share.poll(Duration.ofMillis(50)).isEmpty()))
                    .hasMessageContaining("hadron link promote");
        }

        try (var local = consumer(west, "audit")) {
            local.subscribe(List.of("named"));
            assertThat(take(local, 1)).containsExactly("b");
            commit(east, "audit", at("named", 0, 5));
            awaitProblem(west, "named", "kafka:audit has members");
            local.commitSync();
        }
        awaitProblem(west, "named", "offsets of its own");
        assertThat(progress(west, "named")).containsExactly(document, "audit/0@3[]");

        deleteGroup(west, "audit");
        assertThat(synced("named")).containsExactly(document, "audit/0@5[]");
    }

    @Test
    void aBackupHasTheOffsetsOfCommittedTransactionsOnly() throws InterruptedException {
        east.apply("Stream", "books", "");
        east.publish("books", "a", "b");
        try (var group = consumer(east, "books");
                var producer =
                        new KafkaProducer<>(
                                settings(
                                        east,
                                        "transactional.id=books",
                                        "transaction.timeout.ms=600000"),
                                new StringSerializer(),
                                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(at("books", 0, 2), group.groupMetadata());
            producer.commitTransaction();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(at("books", 0, 3), group.groupMetadata());
            restore(east, west, "books");
        }
        assertThat(progress(west, "books")).containsExactly("books/0@2[]");
    }

    @Test
    void offsetsOfSeveralPagesArriveOnceAndAreNotWrittenAgain() throws Exception {
        east.apply("Stream", "wide", "partitions: 16");
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        IntStream.range(0, 16)
                .forEach(index ->
                        offsets.put(
                                new TopicPartition("wide", index),
                                new OffsetAndMetadata(0, "x".repeat(4_000))));
        try (Admin admin = Admin.create(settings(east))) {
            for (int group = 0; group < 20; group++) {
                admin.alterConsumerGroupOffsets("wide-" + group, offsets).all().get();
            }
        }
        west.link("wide", east.url());
        west.apply("Stream", "wide", "mirror: {link: wide, kafkaGroups: true}");
        assertThat(synced("wide")).hasSize(320).doesNotHaveDuplicates();

        long written = written();
        west.awaitCaughtUp("wide");
        assertThat(written()).isEqualTo(written);
    }

    @Test
    @Tag("campaign")
    void threeNodesFollowManyGroupsAndKeepThemOverARestart() throws Exception {
        try (Site three = new Site(3, "kafka.enabled=true", "kafka.port=0")) {
            east.apply("Stream", "many", "partitions: 100");
            try (Publisher publisher = east.client().publisher("many")) {
                IntStream.range(0, 100)
                        .forEach(index ->
                                publisher.publish(Event.record("k", "v").partition(index)));
            }
            east.admin().apply(groups("start: latest"));
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            IntStream.range(0, 100).forEach(index -> offsets.putAll(at("many", index, index % 3)));
            IntStream.range(0, 4).forEach(group -> commit(east, "many-" + group, offsets));
            List<String> source = progress(east, "many");
            assertThat(source).hasSize(10_400).doesNotHaveDuplicates();

            three.link("many", east.url());
            three.apply("Stream", "many", "mirror: {link: many, kafkaGroups: true}");
            three.admin().apply(groups("mirror: true"));
            three.awaitCaughtUp("many");
            promote(three, "many");
            three.restart(2);
            assertThat(progress(three, "many")).isEqualTo(source);
        }
    }

    /** The long names fill more than one page. */
    private static ChangeSet groups(String field) {
        return ChangeSet.of(
                "groups.yaml",
                IntStream.range(0, 100)
                        .mapToObj(index ->
                                "{kind: Group, metadata: {name: "
                                        + "g".repeat(98)
                                        + index
                                        + "}, spec: {stream: many, "
                                        + field
                                        + "}}")
                        .collect(Collectors.joining("\n---\n")));
    }

    private static long written() {
        return west.admin().offsets("_hadron/kafka-groups", StartAt.latest()).stream()
                .mapToLong(PartitionOffsets::committedEnd)
                .sum();
    }
}
