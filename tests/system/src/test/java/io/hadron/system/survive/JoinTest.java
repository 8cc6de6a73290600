package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ClusterStatus;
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
import io.hadron.server.peer.PeerVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How nodes become members, and who does not. */
@Timeout(180)
@Tag("slow")
class JoinTest {
    private static final UUID STRANGE = new UUID(7, 7);

    @TempDir private Path folder;

    @Test
    @Tag("campaign")
    void nodesThatStartTooEarlyWait() throws Exception {
        try (RealCluster cluster = new RealCluster(folder)) {
            RealNode first = cluster.add();
            RealNode second = cluster.add().begin();
            RealNode third = cluster.add().begin();
            await("the second waits")
                    .atMost(Duration.ofSeconds(60))
                    .until(() ->
                            second.log().contains("to be admitted to the cluster")
                                    && third.log().contains("to be admitted to the cluster"));
            first.begin();
            cluster.awaitVoters(3);
            cluster.await(
                    "all are up",
                    status -> status.nodes().stream().allMatch(n -> n.state().equals("up")));
            leavesWithoutSecret(cluster);
        }
    }

    /** At once: it need not wait for a majority, which will not come here. */
    private static void leavesWithoutSecret(RealCluster cluster) throws Exception {
        for (int node = 1; node <= 3; node++) {
            cluster.node(node).kill();
        }
        RealNode third =
                cluster.node(3).set("HADRON_CLUSTER_SECRET", "").set("HADRON_CLUSTER_JOIN", "");
        assertThat(third.startExpectingExit()).isEqualTo(1);
        assertThat(third.log()).contains("has no cluster secret");
    }

    /** The same directory is the same node, however often it begins. */
    @Test
    @Tag("campaign")
    void aJoinThatDiedIsTakenUpAgain() throws Exception {
        try (RealCluster cluster = RealCluster.start(folder, 1)) {
            for (String file : List.of("node.properties", "store/identity", "controller/raft")) {
                int id = cluster.size() + 1;
                RealNode joining = cluster.add().begin();
                Path mark = joining.data().resolve("first-start");
                await(file)
                        .atMost(Duration.ofSeconds(60))
                        .pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(1))
                        .until(() ->
                                Files.exists(joining.data().resolve(file)) || !joining.isAlive());
                assertThat(Files.exists(mark)).as("not a member yet").isTrue();
                joining.kill();
                joining.start();
                try (HadronClient client = cluster.connect()) {
                    ClusterStatus status = client.admin().status();
                    assertThat(status.nodes()).hasSize(id);
                    assertThat(RealCluster.find(status, id).state()).isEqualTo("up");
                }
            }
            cluster.awaitVoters(3);
        }
    }

    @Test
    void strangersAreRefusedAndAnyMemberTakesIn() throws Exception {
        try (RealCluster cluster = new RealCluster(folder)) {
            cluster.addInProcess();
            cluster.addInProcess();
            RealNode stranger = cluster.add().set("HADRON_CLUSTER_SECRET", "not the one they have");
            assertThat(stranger.startExpectingExit()).isEqualTo(1);
            assertThat(stranger.log()).contains("cluster.secret");

            NodeVersions own = PeerVersions.of("dev");
            assertThatThrownBy(() ->
                            join(
                                    cluster.node(1),
                                    new NodeVersions("older", FeatureLevel.FIRST, own.storage())))
                    .isInstanceOf(JoinException.class)
                    .hasMessageContaining(
                            "build older, which knows feature level 1; this cluster is at level "
                                    + FeatureLevel.NEWEST);
            assertThatThrownBy(() ->
                            join(
                                    cluster.node(1),
                                    new NodeVersions("newer", own.protocol(), own.storage() + 1)))
                    .isInstanceOf(JoinException.class)
                    .hasMessageContaining("storage format");

            // Through the one that does not lead the cluster controller.
            try (HadronClient client = cluster.connect()) {
                assertThat(client.admin().status().nodes()).hasSize(2);
                int other = client.admin().status().controllerLeader().equals("1") ? 2 : 1;
                stranger.set("HADRON_CLUSTER_SECRET", RealCluster.SECRET)
                        .set("HADRON_CLUSTER_JOIN", "127.0.0.1:" + cluster.node(other).port())
                        .start();
            }
            cluster.awaitVoters(3);
        }
    }

    /** As with the defaults on two machines, where each is its own 127.0.0.1:7490. */
    @Test
    @Tag("campaign")
    void aNodeThatIsLookedForWhereAnotherOneIsHarmsNobody() throws Exception {
        try (RealCluster cluster = RealCluster.start(folder, 1)) {
            String taken = "127.0.0.1:" + cluster.node(1).setting("HADRON_CONTROLLER_PORT");
            RealNode second = cluster.add().set("HADRON_CONTROLLER_ADVERTISED", taken).begin();
            await("the second waits")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> second.log().contains("is up and has its controller at " + taken));
            second.kill();

            second.set("HADRON_CONTROLLER_ADVERTISED", "two.example.org");
            assertThat(second.startExpectingExit()).isEqualTo(1);
            assertThat(second.log())
                    .contains("node 1 is at " + taken + ", which other machines cannot reach");

            second.set("HADRON_CONTROLLER_ADVERTISED", "").start();
            cluster.await(
                    "both are up",
                    status ->
                            status.nodes().size() == 2
                                    && status.nodes().stream()
                                            .allMatch(node -> node.state().equals("up")));
        }
    }

    /** The new node would wait for the controller where it is not. */
    @Test
    @Tag("campaign")
    void aNodeWhosePortChangesTakesInNobody() throws Exception {
        try (RealCluster cluster = new RealCluster(folder)) {
            RealNode first = cluster.add().set("HADRON_CONTROLLER_PORT", "0").start();
            RealNode second = cluster.add();
            assertThat(second.startExpectingExit()).isEqualTo(1);
            assertThat(second.log()).contains("does not admit this node", "controller.port 0");
            // What protects others from an old copy of a disk it answers all the same.
            assertThat(asking(RealCluster.SECRET).sessionOf(at(first), STRANGE)).isZero();
        }
    }

    /** Its part of the controller would vote with a log that lacks what it has voted for. */
    @Test
    @Tag("campaign")
    void anOldCopyOfAVoterIsRefusedBeforeItsControllerStarts() throws Exception {
        try (RealCluster cluster = RealCluster.start(folder, 3)) {
            cluster.awaitVoters(3);
            RealNode voter = cluster.node(3);
            voter.kill();
            Path copy = folder.resolve("copy");
            copy(voter.data(), copy);
            voter.start();
            voter.kill();
            Files.move(voter.data(), folder.resolve("newest"));
            Files.move(copy, voter.data());
            assertThat(voter.startExpectingExit()).isEqualTo(1);
            assertThat(voter.log())
                    .contains("asked 2 addresses for the last session of this node")
                    .contains("is an old copy of this node's data");
            assertThat(asking(RealCluster.SECRET).sessionOf(at(cluster.node(1)), STRANGE)).isZero();
            assertThatThrownBy(() -> asking("another one").sessionOf(at(cluster.node(1)), STRANGE))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cluster.secret");
        }
    }

    private static HostPort at(RealNode node) {
        return new HostPort("127.0.0.1", node.port());
    }

    private static JoinClient asking(String secret) {
        return new JoinClient(
                new NodePorts(ServerConfig.defaults()),
                new ClusterSecret(secret),
                List.of(),
                Duration.ofSeconds(20));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    private static JoinClient.Joined join(RealNode member, NodeVersions versions) throws Exception {
        return new JoinClient(
                        new NodePorts(ServerConfig.defaults()),
                        new ClusterSecret(RealCluster.SECRET),
                        List.of(new HostPort("127.0.0.1", member.port())),
                        Duration.ofSeconds(20))
                .join(
                        UUID.randomUUID(),
                        new NodeProfile("127.0.0.1:1", "", "", new TreeMap<>(), versions));
    }
}
