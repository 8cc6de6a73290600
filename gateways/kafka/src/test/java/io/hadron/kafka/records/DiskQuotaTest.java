package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.PATIENCE;
import static io.hadron.kafka.fixture.TestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.Transaction;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.operations.Json;
import io.hadron.operations.schema.ObjectRow;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.LongPredicate;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DiskQuotaTest {
    private static final Event SMALL = Event.record("k", "v");

    @Test
    void aFullNamespaceRefusesNewRecordsAndFinishesAcceptedWork() {
        try (TestCluster node = TestCluster.start(1);
                RawTopic topic = RawTopic.create(node, "partitions: 1")) {
            HadronClient client = node.hadron();
            node.apply("Stream", "letters", "partitions: 1");
            node.apply("Stream", "table", "partitions: 1, retention: {compact: true}");
            node.apply("Group", "g", "stream: " + topic.name() + ", deadLetter: letters");
            long stored = topic.append(0, Batches.sequenced(7, 0, 0));
            topic.append(0, Batches.batchOf("x".repeat(100_000)));
            node.apply("Namespace", "default", "quota: {disk: 64KiB}");
            awaitUsed(node, 1, used -> used > 100_000);
            assertThat(
                            Json.tree(
                                            ObjectRow.of(
                                                    client.admin()
                                                            .get("Namespace", "", "default")
                                                            .getFirst()))
                                    .at("/status/diskUsedBytes")
                                    .asLong())
                    .isGreaterThan(100_000);

            assertFull(topic);
            assertThat(topic.append(0, Batches.sequenced(7, 0, 0))).as("a retry").isEqualTo(stored);
            assertThatThrownBy(
                            () -> {
                                try (Transaction transaction = client.begin()) {
                                    transaction.publish(topic.name(), SMALL);
                                    transaction.commit();
                                }
                            })
                    .isInstanceOfSatisfying(
                            HadronException.class,
                            e ->
                                    assertThat(e.outcome())
                                            .isEqualTo(HadronException.Outcome.DEFINITE))
                    .hasStackTraceContaining("spec.quota.disk");

            try (Publisher table = client.publisher("table");
                    Publisher publisher = client.publisher(topic.name());
                    var member = client.subscription(topic.name()).group("g").open()) {
                var waiting = publisher.publishAsync(SMALL);
                table.publish(Event.tombstone("k"));
                Objects.requireNonNull(member.poll(PATIENCE)).reject("no");
                Objects.requireNonNull(member.poll(PATIENCE)).ackAndWait();
                until(() ->
                        !Batches.offsets(new RawTopic(topic.client(), "letters").fetch(0))
                                .isEmpty());
                assertThat(waiting).isNotDone();

                RawTopic.assertError(topic.deleteBefore(-1).errorCode(), Errors.NONE);
                assertThat(waiting).succeedsWithin(PATIENCE);
            }
        }
    }

    @Test
    void allNodesCountEachPartitionOnceAlsoAfterARestart() {
        try (TestCluster cluster = TestCluster.start(3)) {
            cluster.apply("Namespace", "default", "quota: {disk: 1GiB}");
            cluster.apply("Stream", "single", "partitions: 3, replicas: 1");
            cluster.apply("Stream", "copied", "partitions: 3, replicas: 3");
            byte[] noise = new byte[100_000];
            new Random(1).nextBytes(noise);
            for (String stream : List.of("single", "copied")) {
                try (Publisher publisher = cluster.hadron().publisher(stream)) {
                    for (int partition = 0; partition < 3; partition++) {
                        publisher.publish(Event.record(null, noise).partition(partition));
                    }
                }
            }
            cluster.onEachNode(node -> awaitUsed(cluster, node, used -> used / noise.length == 6));
            cluster.restart(2);
            cluster.onEachNode(node -> awaitUsed(cluster, node, used -> used / noise.length == 6));
        }
    }

    private static void assertFull(RawTopic topic) {
        var answer = topic.produce(Batches.batchOf("more"));
        RawTopic.assertError(answer.errorCode(), Errors.KAFKA_STORAGE_ERROR);
        assertThat(answer.errorMessage()).contains("disk quota of 64KiB", "spec.quota.disk");
    }

    /** A page of metrics is dear, so the looks are few. */
    private static void awaitUsed(TestCluster cluster, int node, LongPredicate wanted) {
        TestCluster.patiently()
                .pollInterval(Duration.ofMillis(500))
                .until(() -> wanted.test(used(cluster, node)));
    }

    private static long used(TestCluster cluster, int node) {
        return cluster.metrics(node)
                .lines()
                .filter(line -> line.startsWith("hadron_namespace_disk_used_bytes"))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.indexOf(' '))))
                .sum();
    }
}
