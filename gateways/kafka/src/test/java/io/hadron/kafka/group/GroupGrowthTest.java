package io.hadron.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.KafkaGroupAdmin;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.kafka.fixture.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("campaign")
class GroupGrowthTest {
    private static final int PARTITIONS = 100;

    @Test
    void groupsLoadFromACompactedLog() {
        try (TestCluster cluster = TestCluster.start(1)) {
            RawGroup group = new RawGroup(cluster);
            String topic = cluster.newTopic(1);
            String filler = cluster.newTopic(PARTITIONS);
            try (var producer = new OffsetProducer(group, topic)) {
                producer.begin(5);
                producer.end(true);
                producer.begin(9);
                producer.end(false);
            }
            for (String protocol : List.of("consumer", "classic", "consumer", "consumer")) {
                try (var member = group.consumer(protocol)) {
                    member.subscribe(List.of(topic));
                    TestCluster.until(() -> !RawGroup.assigned(member).isEmpty());
                }
            }
            for (int round = 1; round <= 10; round++) {
                assertThat(group.errors(largeCommit(group, filler, round), 9))
                        .containsOnly(Errors.NONE);
            }
            Map<String, Long> before = group.offsets();
            TestCluster.until(() -> compactedTo(group) > 2 * PARTITIONS);
            cluster.restart(1);

            assertThat(group.offsets()).isEqualTo(before).containsEntry(topic + "/0", 5L);
            try (var member = group.consumer("consumer")) {
                member.subscribe(List.of(topic));
                TestCluster.until(() -> !RawGroup.assigned(member).isEmpty());
            }
        }
    }

    @Test
    void onlyOffsetsOfEmptyGroupsExpire() {
        try (TestCluster cluster = TestCluster.start(1, "kafka.offsetsRetention=1m")) {
            String topic = cluster.newTopic(1);
            RawGroup idle = new RawGroup(cluster, "a", "");
            RawGroup empty = new RawGroup(cluster, "m", ""); // in the same partition
            idle.commit(topic, 0, 0);
            try (var member = idle.consumer("classic")) {
                member.subscribe(List.of(topic));
                TestCluster.until(() -> !RawGroup.assigned(member).isEmpty());
                empty.commit(topic, 0, 0);
                TestCluster.until(() ->
                        member.poll(Duration.ofSeconds(1)).isEmpty() && empty.offsets().isEmpty());
                assertThat(idle.offsets()).hasSize(1);
            }
        }
    }

    @Test
    void fullHeapRefusesOnlyNewKeysAlsoAfterARestart() {
        try (TestCluster cluster = TestCluster.start(1)) {
            String topic = cluster.newTopic(PARTITIONS);
            RawGroup first = new RawGroup(cluster);
            RawGroup last = first;
            while (last.errors(largeCommit(last, topic, 0), 9).contains(Errors.NONE)) {
                last = new RawGroup(cluster);
            }
            cluster.restart(1);
            KafkaGroupAdmin admin = cluster.hadron().admin().kafkaGroups();
            assertThat(
                            RawGroup.repeat(() -> admin.list("none"), it -> it.problems().isEmpty())
                                    .fullNodes())
                    .containsExactly("1");

            assertThat(last.errors(largeCommit(last, topic, 0), 9))
                    .containsOnly(Errors.POLICY_VIOLATION);
            assertThat(last.offsets()).isEmpty();
            assertThat(first.errors(largeCommit(first, topic, 1), 9)).containsOnly(Errors.NONE);
            admin.delete(first.id());
            assertThat(last.errors(largeCommit(last, topic, 0), 9)).containsOnly(Errors.NONE);
        }
    }

    private static OffsetCommitRequestData largeCommit(RawGroup group, String topic, long offset) {
        OffsetCommitRequestData request = group.commitOf(topic, 0, offset);
        request.topics()
                .getFirst()
                .setPartitions(
                        IntStream.range(0, PARTITIONS)
                                .mapToObj(i ->
                                        new OffsetCommitRequestPartition()
                                                .setPartitionIndex(i)
                                                .setCommittedOffset(offset)
                                                .setCommittedMetadata("x".repeat(4_096)))
                                .toList());
        return request;
    }

    private static long compactedTo(RawGroup group) {
        var stream =
                group.cluster()
                        .hadron()
                        .admin()
                        .describe(new ObjectRef("Stream", "_hadron", "kafka-groups"));
        var compaction =
                stream.partitions().get(KafkaGroupStream.partitionOf(group.id())).compaction();
        return compaction == null ? 0 : compaction.compactedTo();
    }
}
