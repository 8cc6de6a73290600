package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.until;
import static io.hadron.tier.KafkaUser.POLL;
import static io.hadron.tier.KafkaUser.poll;
import static io.hadron.tier.KafkaUser.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's Java client on tiered topics. */
@Tag("slow")
class KafkaTierTest {
    private final TieredCluster cluster = TieredCluster.shared();
    private final KafkaUser kafka = new KafkaUser(cluster);

    @AfterEach
    void heal() {
        cluster.bucket.heal();
        kafka.close();
    }

    private TopicPartition tiered(String name, String spec) {
        cluster.apply("Stream", name, "retention: {local: {time: 1s}}, " + spec);
        return new TopicPartition(name, 0);
    }

    private void set(ConfigResource resource, String name, String value) throws Exception {
        var step = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        kafka.admin.incrementalAlterConfigs(Map.of(resource, List.of(step))).all().get();
    }

    @Test
    void configsSetTheLocalRetention() throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "k-configs");
        kafka.admin
                .createTopics(
                        List.of(
                                new NewTopic(topic.name(), 1, (short) 1)
                                        .configs(
                                                Map.of(
                                                        "remote.storage.enable",
                                                        "true",
                                                        "local.retention.ms",
                                                        "7000"))))
                .all()
                .get();
        set(topic, "retention.ms", "9000");

        Config shown = kafka.admin.describeConfigs(List.of(topic)).all().get().get(topic);
        assertThat(List.of("remote.storage.enable", "local.retention.ms", "local.retention.bytes"))
                .map(name -> shown.get(name).value())
                .containsExactly("true", "7000", "-2");
        assertThat(cluster.admin().get("Stream", "default", topic.name()).getFirst().yaml())
                .containsSubsequence("9s", "local:", "7s");
        assertThatThrownBy(() -> set(topic, "retention.ms", "6000"))
                .hasCauseInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("retention.local.time is above");
        assertThatThrownBy(() -> set(topic, "cleanup.policy", "compact"))
                .hasMessageContaining("cannot be tiered");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dense", "spaced"})
    void offsetsAndDeletionsReachIntoTheTier(String kind) throws Exception {
        TopicPartition topic = tiered("k-offsets-" + kind, "offsets: " + kind);
        long base = kind.equals("dense") ? 0 : 1;
        long old = System.currentTimeMillis() - 60_000;
        assertThat(kafka.offset(topic, OffsetSpec.latestTiered())).isLessThan(base);
        try (var producer = kafka.producer("linger.ms=60000")) {
            for (long time : List.of(old, old + 10, old + 90)) {
                var _ =
                        producer.send(
                                new ProducerRecord<>(topic.topic(), 0, time, "one batch", ""));
            }
        }
        String last = kafka.send(topic, "last", old + 20);
        kafka.awaitOnlyInTier(topic);

        assertThat(kafka.offset(topic, OffsetSpec.earliest())).isZero();
        assertThat(
                        List.of(
                                OffsetSpec.forTimestamp(old + 5),
                                OffsetSpec.maxTimestamp(),
                                OffsetSpec.latestTiered(),
                                OffsetSpec.earliestPendingUpload()))
                .map(which -> kafka.offset(topic, which) - base)
                .containsExactly(1L, 2L, 3L, 4L);
        assertThat(kafka.offset(topic, OffsetSpec.forTimestamp(old + 91))).isEqualTo(-1);
        until(() ->
                kafka.admin
                                .describeLogDirs(List.of(1))
                                .allDescriptions()
                                .get()
                                .get(1)
                                .values()
                                .iterator()
                                .next()
                                .replicaInfos()
                                .get(topic)
                                .size()
                        < 5_000);

        assertThat(delete(topic, base + 2)).isEqualTo(base + 2);
        kafka.awaitOnlyInTier(topic);
        assertThat(kafka.offset(topic, OffsetSpec.forTimestamp(old))).isEqualTo(base + 2);
        long end = kafka.offset(topic, OffsetSpec.latest());
        assertThat(delete(topic, base + 3)).isEqualTo(base + 3);
        assertThat(kafka.offset(topic, OffsetSpec.latest())).isEqualTo(end);
        try (var consumer = kafka.consumer(List.of(topic))) {
            assertThat(poll(consumer, 1)).containsExactly(last);
            consumer.seek(topic, base + 2);
            assertThatThrownBy(() -> poll(consumer, 1))
                    .isInstanceOf(OffsetOutOfRangeException.class);
        }
    }

    private long delete(TopicPartition topic, long before) throws Exception {
        return kafka.admin
                .deleteRecords(Map.of(topic, RecordsToDelete.beforeOffset(before)))
                .lowWatermarks()
                .get(topic)
                .get()
                .lowWatermark();
    }

    @Test
    void transactionsMayLieAcrossTheEndOfTheTier() {
        TopicPartition topic = tiered("k-transactions", "offsets: dense");
        try (var kept = kafka.producer("transactional.id=k-kept");
                var dropped = kafka.producer("transactional.id=k-dropped");
                var open = kafka.producer("transactional.id=k-open");
                var committed =
                        kafka.consumer(
                                List.of(topic),
                                "isolation.level=read_committed",
                                "max.partition.fetch.bytes=1",
                                "fetch.max.wait.ms=0");
                var uncommitted = kafka.consumer(List.of(topic))) {
            for (var producer : List.of(kept, dropped, open)) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            // Their gaps take several reads, and no fetch waits for the second one.
            IntStream.range(0, 80).forEach(_ -> send(dropped, topic, "dropped", null));
            String first = send(kept, topic, "first", null);
            String undecided = send(open, topic, "undecided", null);
            String second = send(kept, topic, "second", null);
            send(dropped, topic, "dropped", null);
            kept.commitTransaction();
            dropped.abortTransaction();
            until(() -> kafka.offset(topic, OffsetSpec.earliestLocal()) == 81);

            assertThat(poll(uncommitted, 3)).containsExactly(first, undecided, second);
            assertThat(poll(committed, 1)).containsExactly(first);
            open.abortTransaction();
            assertThat(poll(committed, 1)).containsExactly(second);
            kafka.awaitOnlyInTier(topic);
            uncommitted.seek(topic, 0);
            assertThat(poll(uncommitted, 2)).containsExactly(first, second);
            until(() ->
                    uncommitted.poll(POLL).isEmpty()
                            && uncommitted.position(topic)
                                    == kafka.offset(topic, OffsetSpec.latest()));
        }
    }

    @Test
    void onlyTheTieredPartitionsOfAFetchWaitForTheBucket() {
        tiered("k-many", "partitions: 20");
        cluster.apply("Stream", "k-local", "");
        var local = new TopicPartition("k-local", 0);
        List<TopicPartition> old =
                IntStream.range(0, 20)
                        .mapToObj(index -> new TopicPartition("k-many", index))
                        .toList();
        List<String> sent = old.stream().map(partition -> kafka.send(partition, "old")).toList();
        old.forEach(kafka::awaitOnlyInTier);
        List<TopicPartition> all = new ArrayList<>(old);
        all.add(local);

        cluster.bucket.outage(true);
        long before = cluster.bucket.gets();
        try (var consumer = kafka.consumer(all, "fetch.max.bytes=1000000")) {
            until(() -> {
                assertThat(consumer.poll(POLL)).isEmpty();
                return cluster.bucket.gets() > before + 20;
            });
            cluster.bucket.hold(true);
            // At two seconds a fetch, these would outlast the test's patience.
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            for (int i = 0; i < 70; i++) {
                String current = kafka.send(local, "current");
                assertThat(poll(consumer, 1)).containsExactly(current);
            }
            assertThat(System.nanoTime() - deadline).isNegative();
            cluster.bucket.delay(Duration.ofMillis(100));
            cluster.bucket.outage(false);
            cluster.bucket.hold(false);
            assertThat(poll(consumer, 20)).containsExactlyInAnyOrderElementsOf(sent);
        }
        cluster.bucket.heal();
        assertThat(largestFetch(old, "fetch.min.bytes=20000", "fetch.max.wait.ms=500"))
                .isGreaterThan(15_000);
        assertThat(largestFetch(old, "max.partition.fetch.bytes=10")).isLessThan(10_000);
    }

    @Test
    @Tag("campaign")
    void aSmallCacheAndASlowBucketServeManyPartitionsAndALargeBatch() throws Exception {
        try (var small =
                        new TieredCluster(
                                1,
                                TieredCluster.KAFKA,
                                "tier.cache=8MiB",
                                "limits.maxRecord=12MiB");
                var user = new KafkaUser(small);
                var producer = user.producer("max.request.size=12000000", "batch.size=200000")) {
            small.apply(
                    "Stream",
                    "wide",
                    "partitions: 41, maxRecordSize: 12MiB, retention: {local: {time: 1s}}");
            List<TopicPartition> all =
                    IntStream.range(0, 41)
                            .mapToObj(index -> new TopicPartition("wide", index))
                            .toList();
            String value = "x".repeat(10_000);
            for (int i = 0; i < 10_000; i++) {
                var _ = producer.send(new ProducerRecord<>("wide", i / 250, "small", value));
            }
            producer.flush();
            producer.send(new ProducerRecord<>("wide", 40, "large", value.repeat(1_000))).get();
            all.forEach(user::awaitOnlyInTier);

            small.bucket.delay(Duration.ofMillis(50));
            long before = small.bucket.gets();
            try (var consumer = user.consumer(all.subList(0, 40))) {
                assertThat(Set.copyOf(poll(consumer, 10_000))).hasSize(10_000);
            }
            // The 100 MB need about 200 requests if no download is evicted before its use.
            assertThat(small.bucket.gets() - before).isLessThan(600);

            small.bucket.delay(Duration.ofMillis(2_500));
            try (var consumer = user.consumer(all.subList(40, 41))) {
                assertThat(poll(consumer, 1)).containsExactly("wide-40@1=large");
            }
        }
    }

    private double largestFetch(List<TopicPartition> partitions, String... settings) {
        try (var consumer = kafka.consumer(partitions, settings)) {
            assertThat(poll(consumer, partitions.size())).doesNotHaveDuplicates();
            return metric(consumer, "fetch-size-max");
        }
    }

    private static double metric(KafkaConsumer<String, String> consumer, String name) {
        return consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToDouble(metric -> (double) metric.metricValue())
                .max()
                .orElseThrow();
    }

    @Test
    void aMissingPackIsNotSkipped() throws Exception {
        TopicPartition topic = tiered("k-damaged", "offsets: dense");
        String old = kafka.send(topic, "old");
        kafka.awaitOnlyInTier(topic);
        MissingPacks missing = new MissingPacks(cluster, topic.topic());
        String current = kafka.send(topic, "current");
        set(
                new ConfigResource(ConfigResource.Type.GROUP, "k-share"),
                "share.auto.offset.reset",
                "earliest");

        try (var consumer = kafka.consumer(List.of(topic));
                var member =
                        new KafkaShareConsumer<>(
                                kafka.settings("group.id=k-share", "fetch.max.wait.ms=20"),
                                new StringDeserializer(),
                                new StringDeserializer())) {
            member.subscribe(List.of(topic.topic()));
            List<String> shared = new ArrayList<>();
            until(() -> {
                assertThat(consumer.poll(POLL)).isEmpty();
                assertThat(member.poll(POLL)).isEmpty();
                return missing.isNoticed() && metric(consumer, "fetch-total") > 10;
            });
            missing.putBack();

            assertThat(poll(consumer, 2)).containsExactly(old, current);
            until(() -> {
                member.poll(POLL)
                        .forEach(record ->
                                shared.add(
                                        KafkaUser.line(record)
                                                + "#"
                                                + record.deliveryCount().orElseThrow()));
                return shared.size() >= 2;
            });
            assertThat(shared).containsExactly(old + "#1", current + "#1");
        }
    }
}
