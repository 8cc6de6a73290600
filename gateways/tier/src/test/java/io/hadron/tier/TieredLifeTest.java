package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.StartAt;
import io.hadron.client.admin.NodeMode;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.TierCalls;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tiered partitions meet dormancy, a lack of room, and the loss of their majority. */
@Tag("slow")
class TieredLifeTest {
    @Test
    @Tag("campaign")
    void aPartitionWithoutALeaderUploadsAndExpires() {
        try (var cluster = new TieredCluster(1, "cluster.dormantAfter=1s")) {
            cluster.apply("Stream", "late", "retention: {local: {time: 12s}}");
            cluster.apply("Stream", "brief", "retention: {time: 15s, local: {time: 1s}}");
            long late = publish(cluster, "late", "a");
            long brief = publish(cluster, "brief", "a");
            awaitMoved(cluster, "brief", brief);
            cluster.awaitDormant("late", "brief");
            cluster.restart(1);
            awaitMoved(cluster, "late", late);
            until(() -> status(cluster, "brief").first() > brief && cluster.packs().size() == 1);
            assertThat(read(cluster, "late", 1).getFirst()).endsWith("-" + late + " a");
        }
    }

    @Test
    void aGroupHoldsExpiredPacksWithoutKeepingThePartitionAwake() {
        try (var cluster = new TieredCluster(1, "cluster.dormantAfter=1s")) {
            cluster.apply("Stream", "held", "retention: {time: 2s, local: {time: 1s}}");
            cluster.apply("Group", "away", "stream: held");
            long offset = publish(cluster, "held", "a");
            awaitMoved(cluster, "held", offset);
            until(() -> !ClientTools.of(cluster.admin()).causes().holds("").isEmpty());
            cluster.awaitDormant("held");
            cluster.restart(1);

            until(() -> !ClientTools.of(cluster.admin()).causes().holds("").isEmpty());
            assertThat(
                            cluster.admin()
                                    .dormantPartitions(new ObjectRef("Stream", "default", "held")))
                    .hasSize(1);
            try (var consumer = cluster.client().subscription("held").group("away").open()) {
                Objects.requireNonNull(consumer.poll(PATIENCE)).ackAndWait();
            }
            until(() -> status(cluster, "held").first() > offset);
        }
    }

    @Test
    void aFullQuotaOrDiskMovesYoungRecords() {
        try (var cluster = new TieredCluster(1)) {
            cluster.apply("Stream", "young", "retention: {local: {time: 1d}}");
            long last = 0;
            for (int i = 0; i < 4; i++) {
                last = publish(cluster, "young", "x".repeat(300_000));
            }
            assertThat(cluster.packs()).isEmpty();
            cluster.apply("Namespace", "default", "quota: {disk: 1MiB}");
            awaitMoved(cluster, "young", last);
            cluster.apply("Namespace", "default", "quota: {disk: 1GiB}");
            last = publish(cluster, "young", "b");
            cluster.restart(1, "storage.fullBelow=1000TiB", "storage.lowBelow=1000TiB");
            awaitMoved(cluster, "young", last);
            assertThat(read(cluster, "young", 5).getLast()).endsWith("-" + last + " b");
        }
    }

    @Test
    @Tag("campaign")
    void aRecoveryFromAStaleReplicaKeepsTheTieredRecordsAndTheirIds() {
        try (var cluster = new TieredCluster(5)) {
            // The controller must survive the loss of two replicas.
            List.of("1", "2").forEach(node -> cluster.admin().nodeMode(node, NodeMode.CORDONED));
            cluster.apply("Stream", "orders", "replicas: 3, retention: {local: {time: 1s}}");
            publish(cluster, "orders", "a");

            cluster.stop(3);
            publish(cluster, "orders", "b");
            publish(cluster, "orders", "c");
            awaitMoved(cluster, "orders", publish(cluster, "orders", "d"));
            List<String> before = read(cluster, "orders", 4);
            cluster.stop(4);
            cluster.stop(5);
            cluster.restart(3);
            patiently()
                    .ignoreExceptionsInstanceOf(HadronException.class)
                    .untilAsserted(
                            () -> cluster.admin().recover("default/orders", 0, "3", true, "test"));
            long next = publish(cluster, "orders", "e");
            awaitMoved(cluster, "orders", next);
            assertThat(read(cluster, "orders", 5))
                    .containsSequence(before)
                    .last()
                    .asString()
                    .endsWith("-" + next + " e");
        }
    }

    private static long publish(TieredCluster cluster, String stream, String value) {
        try (var publisher = cluster.client().publisher(stream)) {
            return publisher.publish(Event.record("key", value)).offset();
        }
    }

    private static List<String> read(TieredCluster cluster, String stream, int count) {
        try (var reader = cluster.client().reader(stream).from(StartAt.first()).open()) {
            return Stream.generate(() -> reader.poll(PATIENCE))
                    .limit(count)
                    .map(read -> read.recordId() + " " + read.valueText())
                    .toList();
        }
    }

    private static TierCalls.Partition status(TieredCluster cluster, String stream) {
        return ClientTools.of(cluster.admin()).tier().status("", "default/" + stream).getFirst();
    }

    private static void awaitMoved(TieredCluster cluster, String stream, long offset) {
        patiently()
                .until(
                        () -> status(cluster, stream),
                        now -> now.local() != null && now.local().first() > offset);
    }
}
