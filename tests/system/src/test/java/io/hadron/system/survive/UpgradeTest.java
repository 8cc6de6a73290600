package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.admin.AuditEntry;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.LevelChange;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.fixtures.node.RealNode;
import io.hadron.server.cluster.JoinClient;
import io.hadron.server.cluster.JoinException;
import io.hadron.server.config.HostPort;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.network.NodePorts;
import io.hadron.server.peer.ClusterSecret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that older builds began, until its feature level is raised and after. */
@Timeout(400)
@Tag("slow")
class UpgradeTest {
    @TempDir Path folder;

    @Test
    void theLevelRisesWhenNoOlderNodeIsLeftAndThenNoneComesIn() throws Exception {
        try (RealCluster cluster = new RealCluster(folder)) {
            RealNode one = cluster.add().jvm("-Dhadron.dev.level=1").start();
            RealNode two = cluster.add().start();
            try (HadronClient client = cluster.connect()) {
                Streams.apply(
                        client,
                        """
                        kind: Stream
                        metadata: {namespace: default, name: orders}
                        spec: {partitions: 2, replicas: 2}
                        """);
            }
            publish(cluster);
            assertThat(level(one)).isEqualTo("format=1");
            assertThat(level(two)).isEqualTo("format=1");

            int older = join(cluster, 1);
            try (HadronClient client = cluster.connect()) {
                assertThat(client.admin().status().featureLevel()).isEqualTo(1);
                assertThat(client.admin().status().possibleLevel()).isEqualTo(1);
                assertThatThrownBy(client::begin)
                        .isInstanceOf(HadronException.Invalid.class)
                        .hasMessageContaining("hadron cluster upgrade");
                assertThatThrownBy(() -> client.topics().request("t", Event.record("k", "v")))
                        .hasMessageContaining("topics need feature level 6");
                // The controller would take this harmless command, but an older node could not read
                // it.
                assertThatThrownBy(() ->
                                client.admin()
                                        .apply(
                                                ChangeSet.of(
                                                                "a.yaml",
                                                                "{kind: Namespace, metadata: {name: a}}")
                                                        .withAllowDataLoss(
                                                                List.of("Pipeline/default/p"))))
                        .hasMessageContaining("pipelines need feature level 6");
                assertThatThrownBy(() ->
                                client.admin()
                                        .apply(
                                                ChangeSet.of(
                                                        "p.yaml",
                                                        "{kind: Pipeline, metadata: {name: p}, spec: {input: orders, stages: [{name: a}]}}")))
                        .hasMessageContaining("needs feature level 6");
                assertThatThrownBy(() -> client.admin().upgrade(false))
                        .isInstanceOf(HadronException.Conflict.class)
                        .hasMessageContaining("not known to node " + older + " (build older");

                client.admin().removeNode(Integer.toString(older), false);
                assertThat(client.admin().status().possibleLevel()).isEqualTo(FeatureLevel.NEWEST);
                LevelChange change = client.admin().upgrade(true);
                assertThat(change.from()).isEqualTo(1);
                assertThat(change.to()).isEqualTo(FeatureLevel.NEWEST);
                assertThat(change.brings()).hasSize(FeatureLevel.NEWEST - 1);
                assertThat(client.admin().status().featureLevel()).isEqualTo(1);

                assertThat(client.admin().upgrade(false)).isEqualTo(change);
                assertThat(client.admin().upgrade(false).from()).isEqualTo(FeatureLevel.NEWEST);
                assertThat(client.admin().audit(10))
                        .extracting(AuditEntry::action)
                        .containsExactly("feature-level-raised");
            }
            cluster.await(
                    "both nodes know of it",
                    status -> status.featureLevel() == FeatureLevel.NEWEST);
            assertThatThrownBy(() -> join(cluster, 1))
                    .isInstanceOf(JoinException.class)
                    .hasMessageContaining("which knows feature level 1; this cluster is at level");
            publish(cluster);

            two.kill();
            two.start();
            assertThat(level(one)).isEqualTo("format=" + FeatureLevel.NEWEST);
            assertThat(level(two)).isEqualTo("format=" + FeatureLevel.NEWEST);
            publish(cluster);
        }
    }

    private static void publish(RealCluster cluster) {
        try (HadronClient client = cluster.connect();
                Publisher orders = client.publisher("orders")) {
            for (int i = 0; i < 10; i++) {
                orders.publish(Event.ofType("order.created", "{}").key("k" + i));
            }
        }
    }

    private static String level(RealNode node) throws Exception {
        return Files.readAllLines(node.data().resolve("node.properties")).getFirst();
    }

    /** Registers a node that never starts. */
    private static int join(RealCluster cluster, int knows) throws Exception {
        return new JoinClient(
                        new NodePorts(ServerConfig.defaults()),
                        new ClusterSecret(RealCluster.SECRET),
                        List.of(new HostPort("127.0.0.1", cluster.node(1).port())),
                        Duration.ofSeconds(60))
                .join(
                        UUID.randomUUID(),
                        new NodeProfile(
                                "127.0.0.1:1",
                                "",
                                "",
                                new TreeMap<>(),
                                new NodeVersions("older", knows, 1)))
                .node()
                .value();
    }
}
