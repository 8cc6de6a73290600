package io.hadron.kafka.share;

import static io.hadron.kafka.fixture.TestCluster.PATIENCE;
import static io.hadron.kafka.fixture.TestCluster.unique;
import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.share.SharedQueue.poll;
import static io.hadron.kafka.share.SharedQueue.settle;
import static io.hadron.kafka.topic.AdminCalls.errorOf;
import static io.hadron.kafka.topic.AdminCalls.get;
import static java.util.Objects.requireNonNull;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.StartAt;
import io.hadron.kafka.fixture.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ShareConsumerTest {
    private final TestCluster node = TestCluster.single();
    private final SharedQueue queue = SharedQueue.on(node, 1);

    @Test
    void theFirstMemberCreatesAGroupThatStartsAtTheEnd() {
        queue.publish("old");
        Admin admin = node.admin();
        List<String> ids = List.of(queue.group());
        try (var member = queue.member()) {
            until(() -> {
                assertThat(member.poll(Duration.ofMillis(50))).isEmpty();
                return get(
                                admin.listGroups(
                                                new ListGroupsOptions()
                                                        .inGroupStates(Set.of(GroupState.STABLE)))
                                        .all())
                        .stream()
                        .anyMatch(it -> ids.contains(it.groupId()));
            });
            queue.publish("new");
            assertThat(settle(member, ACCEPT)).containsExactly("new#1");
            assertThat(member.acquisitionLockTimeoutMs()).contains(30_000);
            assertThat(errorOf(admin.deleteShareGroups(ids).all()))
                    .isEqualTo(Errors.NON_EMPTY_GROUP);
        }
        until(() -> errorOf(admin.deleteShareGroups(ids).all()) == Errors.NONE);
        assertThat(errorOf(admin.describeShareGroups(ids).all()))
                .isEqualTo(Errors.GROUP_ID_NOT_FOUND);
    }

    @Test
    @Tag("slow")
    void configsApplyToAGroupThatComesLater() {
        queue.publish("old");
        queue.configure("share.auto.offset.reset", "earliest");
        queue.configure("share.delivery.count.limit", "2");
        try (var member = queue.member()) {
            assertThat(settle(member, RELEASE)).containsExactly("old#1");
            assertThat(settle(member, RELEASE)).containsExactly("old#2");
            until(() -> {
                assertThat(member.poll(Duration.ofMillis(50))).isEmpty();
                return queue.lag() == 0;
            });
        }
    }

    @Test
    void aKafkaAndANativeMemberShareOneGroup() {
        queue.withGroup("").publish("a", "b");
        try (var own =
                node.hadron()
                        .subscription(queue.topic())
                        .group(queue.group())
                        .maxInFlight(1)
                        .open()) {
            var first = requireNonNull(own.poll(PATIENCE));
            try (var member = queue.member()) {
                assertThat(poll(member)).map(ConsumerRecord::value).containsExactly("b");
                assertThat(
                                get(node.admin().describeShareGroups(List.of(queue.group())).all())
                                        .values())
                        .singleElement()
                        .matches(it -> it.members().size() == 2);
            }
            first.ackAndWait();
            var left = requireNonNull(own.poll(PATIENCE));
            assertThat(left.valueText() + left.attempt()).isEqualTo("b2");
        }
        assertThat(errorOf(node.admin().deleteShareGroups(List.of(queue.group())).all()))
                .isEqualTo(Errors.POLICY_VIOLATION);
    }

    @Test
    void rejectedAndExhaustedRecordsBecomeDeadLetters() {
        String letters = node.newTopic(1);
        queue.withGroup("maxDeliveries: 2, deadLetter: " + letters).publish("bad");
        try (var member = queue.member();
                var reader = node.hadron().reader(letters).open()) {
            assertThat(settle(member, REJECT)).containsExactly("bad#1");
            assertThat(requireNonNull(reader.poll(PATIENCE)).valueText()).isEqualTo("bad");
            queue.publish("hard");
            assertThat(settle(member, RELEASE)).containsExactly("hard#1");
            assertThat(settle(member, RENEW)).containsExactly("hard#2");
            assertThat(settle(member, RELEASE)).containsExactly("hard#2");
            assertThat(requireNonNull(reader.poll(PATIENCE)).valueText()).isEqualTo("hard");
        }
    }

    @Test
    void aGroupWithoutADocumentKeepsItsRejectedRecords() {
        queue.publish("bad");
        queue.configure("share.auto.offset.reset", "earliest");
        try (var member = queue.member()) {
            assertThat(settle(member, REJECT)).containsExactly("bad#1");
            until(() -> queue.lag() == 0);
        }
        String letters = node.hadron().admin().group(queue.group()).deadLetter();
        long end;
        try (var reader = node.hadron().reader(letters).from(StartAt.first()).open()) {
            var letter = requireNonNull(reader.poll(PATIENCE));
            assertThat(letter.valueText()).isEqualTo("bad");
            end = letter.offset() + 1;
        }

        Admin admin = node.admin();
        List<String> ids = List.of(queue.group());
        until(() -> errorOf(admin.deleteShareGroups(ids).all()) == Errors.POLICY_VIOLATION);
        assertThat(node.hadron().admin().trim(letters, 0, end)).isEqualTo(end);
        until(() -> errorOf(admin.deleteShareGroups(ids).all()) == Errors.NONE);
    }

    @Test
    void keysKeepTheirOrderAndDelayedRecordsWait() {
        queue.withGroup("ordering: key")
                .publish(Stream.of(Event.record("z", "late").deliverAfter(Duration.ofHours(1))));
        queue.publish("a1", "a2");
        try (var member = queue.member()) {
            assertThat(settle(member, RELEASE)).containsExactly("a1#1");
            assertThat(settle(member, ACCEPT)).containsExactly("a1#2");
            assertThat(settle(member, ACCEPT)).containsExactly("a2#1");
            queue.publish(
                    Stream.of(Event.record("y", "soon").deliverAfter(Duration.ofMillis(200))));
            assertThat(settle(member, ACCEPT)).containsExactly("soon#1");
        }
    }

    @Test
    void onlyCommittedRecordsOfAKafkaProducerArrive() {
        Map<String, Object> config = node.clientConfig();
        config.putAll(Map.of("transactional.id", unique("share"), "compression.type", "gzip"));
        try (var producer =
                        new KafkaProducer<>(
                                config, new StringSerializer(), new StringSerializer());
                var member = queue.withGroup("").member()) {
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>(queue.topic(), "aborted"));
            producer.flush();
            producer.abortTransaction();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>(queue.topic(), "kept"));
            producer.commitTransaction();
            assertThat(settle(member, ACCEPT)).containsExactly("kept#1");
        }
    }

    @Test
    void aBacklogOnManyPartitionsComesOnceAndInPortions() {
        SharedQueue wide = SharedQueue.on(node, 8).withGroup("");
        String padding = "x".repeat(20_000);
        wide.publish(
                IntStream.range(0, 600)
                        .mapToObj(i ->
                                Event.record("k", "v" + i)
                                        .header("padding", padding)
                                        .partition(i % 8)));
        List<String> all = new ArrayList<>();
        try (var member = wide.member("", 70)) {
            while (all.size() < 600) {
                List<String> portion = settle(member, ACCEPT);
                assertThat(portion).hasSizeLessThanOrEqualTo(70);
                all.addAll(portion);
            }
        }
        assertThat(all).doesNotHaveDuplicates().allMatch(it -> it.endsWith("#1"));
        assertThat(wide.lag()).isZero();
    }

    @Test
    @Tag("slow")
    void aCompactedStreamGivesItsSurvivors() {
        SharedQueue table = new SharedQueue(node, unique("table"), queue.group());
        node.apply(
                "{kind: Stream, metadata: {name: %s}, spec: {retention: {compact: true, compactAfter: 1s}}}"
                        .formatted(table.topic()));
        table.publish(Stream.generate(() -> Event.record("a", "x".repeat(100_000))).limit(15));
        table.publish("b1", "c1", "b2", "a2");
        until(() -> {
            try (var reader = node.hadron().reader(table.topic()).open()) {
                return "c1".equals(requireNonNull(reader.poll(PATIENCE)).valueText());
            }
        });
        try (var member = table.withGroup("").member("", 1)) {
            for (String value : List.of("c1#1", "b2#1", "a2#1")) {
                assertThat(settle(member, ACCEPT)).containsExactly(value);
            }
        }
        assertThat(table.lag()).isZero();
    }

    @Test
    @Tag("slow")
    void recordsInFlightSurviveTheirLeader() {
        TestCluster cluster = TestCluster.three();
        SharedQueue spread = SharedQueue.on(cluster, 3).withGroup("");
        spread.publish(
                IntStream.range(0, 30).mapToObj(i -> Event.record("k", "v" + i).partition(i % 3)));
        var offsets =
                cluster.admin()
                        .listShareGroupOffsets(
                                Map.of(spread.group(), new ListShareGroupOffsetsSpec()));
        assertThat(get(offsets.partitionsToOffsetInfo(spread.group())).values())
                .map(it -> it.lag().orElseThrow())
                .containsExactly(10L, 10L, 10L);
        Set<String> seen = new HashSet<>();
        try (var member = spread.member("", 5)) {
            var held = poll(member);
            int leader =
                    get(cluster.admin().describeTopics(List.of(spread.topic())).allTopicNames())
                            .values()
                            .iterator()
                            .next()
                            .partitions()
                            .get(held.getFirst().partition())
                            .leader()
                            .id();
            cluster.stop(leader);
            try {
                held.forEach(record -> member.acknowledge(record, RELEASE));
                until(() -> {
                    for (var record : member.poll(Duration.ofMillis(200))) {
                        seen.add(record.value());
                        member.acknowledge(record);
                    }
                    return seen.size() == 30 && spread.lag() == 0;
                });
            } finally {
                cluster.restart(leader);
            }
        }
    }
}
