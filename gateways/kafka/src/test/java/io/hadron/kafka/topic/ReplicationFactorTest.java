package io.hadron.kafka.topic;

import static io.hadron.kafka.topic.AdminCalls.get;
import static io.hadron.kafka.topic.AdminCalls.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.operations.Call;
import io.hadron.operations.finding.Finding;
import io.hadron.operations.finding.Findings;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ReplicationFactorTest {
    private final TestCluster cluster = TestCluster.three();
    private final AdminCalls calls = new AdminCalls(cluster.admin());
    private final String name = TestCluster.unique("factor");

    @Test
    void theFactorTwoSurvivesANodeAndShowsThatItIsMissing() throws Exception {
        assertThat(
                        get(
                                cluster.admin()
                                        .createTopics(List.of(new NewTopic(name, 3, (short) 2)))
                                        .replicationFactor(name)))
                .isEqualTo(2);
        assertThat(calls.config(topic(name), "min.insync.replicas").value()).isEqualTo("1");
        assertThat(calls.set(topic(name), "flush.ms", "1")).isEqualTo(Errors.NONE);
        awaitReplicas(2, 2);
        writeToEachPartition();
        cluster.stop(3);
        try {
            awaitReplicas(2, 1);
            writeToEachPartition();
        } finally {
            cluster.restart(3);
        }
        awaitReplicas(2, 2);
    }

    @Test
    void aReassignmentIsListedUntilTheTopicHasItsFactor() {
        calls.create(new NewTopic(name, 3, (short) 1));
        assertThat(calls.assign(name, 3, 1))
                .as("a move")
                .isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);
        reassign(1, 2);
        assertThat(calls.assign(name, 1, 1))
                .as("a part")
                .isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);
        reassign(1, 2, 3);
        reassign(3);
    }

    @Test
    void aStreamWithTwoReplicasIsNamedUntilItHasThree() {
        var applied =
                cluster.hadron()
                        .admin()
                        .apply(TestCluster.document("Stream", name, "partitions: 3, replicas: 2"));
        assertThat(applied.changes().getFirst().warnings())
                .singleElement()
                .asString()
                .contains("replicas: 3");
        awaitFindings(Finding.Kind.TWO_REPLICAS);

        cluster.apply("Stream", name, "replicas: 3");
        calls.set(topic(name), "min.insync.replicas", "3");
        awaitFindings(Finding.Kind.IGNORED_CONFIG);
        calls.set(topic(name), "min.insync.replicas", "2");
        awaitFindings();
    }

    @Test
    void configsWithoutEffectShareOneFinding() {
        String other = cluster.newTopic(1);
        String first = cluster.newTopic(1);
        calls.set(topic(first), "compression.type", "gzip");
        calls.set(topic(first), "preallocate", "false");
        calls.set(topic(first), "segment.bytes", "52428800");
        calls.set(topic(other), "compression.type", "lz4");
        calls.set(topic(other), "unclean.leader.election.enable", "true");
        var doctor = new Doctor(cluster.hadron(), TestCluster.PATIENCE, ZoneOffset.UTC);
        TestCluster.patiently()
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() ->
                        assertThat(new Findings().check(doctor, "default", false).json())
                                .filteredOn(it -> it.object().equals("Namespace/default"))
                                .map(Finding::text)
                                .singleElement()
                                .asString()
                                .containsOnlyOnce("compression.type")
                                .contains(
                                        "unclean.leader.election.enable=true (as in " + other + ")")
                                .doesNotContain("preallocate", "segment.bytes"));
    }

    private void reassign(Integer... brokers) {
        assertThat(calls.assign(name, 3, brokers)).isEqualTo(Errors.NONE);
        // One node answers both questions, since another one may be behind.
        try (RawClient client = cluster.raw(1)) {
            TestCluster.until(() -> {
                ListPartitionReassignmentsResponseData moves =
                        client.call(new ListPartitionReassignmentsRequestData(), 0);
                return moves.errorCode() == 0
                        && moves.topics().stream().noneMatch(it -> it.name().equals(name));
            });
            assertThat(AdminCalls.metadata(client, name).partitions())
                    .allMatch(it -> it.replicaNodes().size() == brokers.length);
        }
    }

    private void awaitReplicas(int shown, int inSync) {
        TestCluster.patiently()
                .untilAsserted(() ->
                        assertThat(calls.partitions(name))
                                .allMatch(it ->
                                        it.replicas().size() == shown
                                                && it.isr().size() == inSync
                                                && it.replicas().getFirst().equals(it.leader())));
    }

    private void writeToEachPartition() throws Exception {
        try (var producer =
                new KafkaProducer<>(
                        cluster.clientConfig(), new StringSerializer(), new StringSerializer())) {
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>(name, partition, "k", "v")).get();
            }
        }
    }

    private void awaitFindings(Finding.Kind... kinds) {
        var doctor = new Doctor(cluster.hadron(), TestCluster.PATIENCE, ZoneOffset.UTC);
        TestCluster.patiently()
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() ->
                        assertThat(new Findings().check(doctor, "default", false).json())
                                .filteredOn(it -> it.object().equals("Stream/default/" + name))
                                .map(Finding::kind)
                                .containsExactly(kinds));
    }

    private record Doctor(HadronClient client, Duration timeout, ZoneId zone) implements Call {
        @Override
        public void say(String text) {}
    }
}
