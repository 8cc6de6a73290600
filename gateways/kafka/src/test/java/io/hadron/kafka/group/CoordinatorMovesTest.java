package io.hadron.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.ObjectRef;
import io.hadron.kafka.fixture.TestCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CoordinatorMovesTest {

    @Test
    void idleConsumerAndOpenTransactionSurviveFailOverRetentionAndRestart() {
        TestCluster cluster = TestCluster.three();
        String topic = cluster.newTopic(3);
        RawGroup group = RawGroup.repeat(() -> new RawGroup(cluster), it -> it.coordinator() != 1);
        RawGroup copier =
                RawGroup.repeat(
                        () -> new RawGroup(cluster), it -> it.coordinator() == group.coordinator());
        int first = group.coordinator();
        for (int partition = 0; partition < 3; partition++) {
            group.publish(topic, partition, "old");
            group.commit(topic, partition, 2);
        }
        try (var member = group.consumer("classic", "auto.offset.reset=none");
                var producer = new OffsetProducer(copier, topic)) {
            member.subscribe(List.of(topic));
            TestCluster.until(() -> RawGroup.assigned(member).size() == 3);
            producer.begin(1);
            cluster.stop(first);
            try {
                TestCluster.until(
                        () -> group.coordinator() != first && copier.coordinator() != first);
                assertThat(group.offsets().values()).containsExactly(2L, 2L, 2L);
                assertThat(producer.isPending()).isTrue();
                producer.end(true);
                assertThat(copier.offsets()).containsValue(1L);
                IntStream.range(0, 3)
                        .forEach(partition -> cluster.hadron().admin().trim(topic, partition, -1));
            } finally {
                cluster.restart(first);
            }
            IntStream.range(0, 3).forEach(partition -> group.publish(topic, partition, "new"));
            TestCluster.until(() ->
                    cluster.hadron().admin().kafkaGroups().list("").groups().stream()
                            .anyMatch(each -> each.id().equals(group.id()) && each.lag() == 3));
            assertThat(RawGroup.take(member, 3)).containsOnly("new");
        }
        TestCluster.until(() ->
                group.callAt(group.coordinator() % 3 + 1, group.fetchOf(topic), 7)
                        .errorCounts()
                        .containsKey(Errors.NOT_COORDINATOR));
    }

    @Test
    void restartKeepsCommittedOffsetsAndDropsThoseOfDeletedTopics() {
        try (TestCluster cluster = TestCluster.start(1)) {
            RawGroup group = new RawGroup(cluster);
            String kept = cluster.newTopic(1);
            String remade = cluster.newTopic(2);
            group.commit(remade, 1, 4);
            for (String topic : List.of(kept, remade)) {
                try (var producer = new OffsetProducer(group, topic)) {
                    producer.begin(5);
                    producer.end(true);
                    producer.begin(9);
                    producer.end(false);
                }
            }
            cluster.restart(1, "kafka.enabled=false");
            assertThat(cluster.hadron().admin().kafkaGroups().list("").problems()).isEmpty();
            cluster.hadron()
                    .admin()
                    .delete(List.of(new ObjectRef("Stream", "default", remade)), true, false);
            cluster.apply("{kind: Stream, metadata: {name: " + remade + "}}");
            cluster.restart(1, "kafka.enabled=true");

            // The first answer without an error must be the whole truth.
            assertThat(group.offsets()).isEqualTo(Map.of(kept + "/0", 5L));
            group.commit(remade, 0, 1);
        }
    }

    @Test
    @Tag("campaign")
    void cutOffCoordinatorReportsNoOffsets() {
        try (TestCluster cluster = TestCluster.start(3)) {
            String topic = cluster.newTopic(1);
            RawGroup group =
                    RawGroup.repeat(() -> new RawGroup(cluster), it -> it.coordinator() == 1);
            group.commit(topic, 0, 5);
            cluster.stop(2);
            cluster.stop(3);
            assertThat(group.callAt(1, group.commitOf(topic, 0, 6), 9).errorCounts())
                    .doesNotContainKey(Errors.NONE);
            TestCluster.until(() ->
                    group.callAt(1, group.fetchOf(topic), 7)
                            .errorCounts()
                            .containsKey(Errors.NOT_COORDINATOR));
            cluster.restart(2);
            assertThat(group.offsets().get(topic + "/0")).isIn(5L, 6L);
            group.commit(topic, 0, 7);
        }
    }

    @Test
    @Tag("campaign")
    void leaderWithoutAListenerIsNamed() {
        try (TestCluster cluster = TestCluster.start(2)) {
            cluster.restart(2, "kafka.enabled=false");
            var refusal =
                    RawGroup.repeat(
                            () -> new RawGroup(cluster).find(),
                            found -> found.errorMessage().contains("no Kafka listener"));
            assertThat(refusal.errorCode()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE.code());
            TestCluster.until(() ->
                    cluster.hadron()
                            .admin()
                            .kafkaGroups()
                            .list("")
                            .problems()
                            .toString()
                            .contains("node 2 runs no Kafka listener"));
        }
    }
}
