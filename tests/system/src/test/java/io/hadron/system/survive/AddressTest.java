package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.client.HadronClient;
import io.hadron.fixtures.node.RealNode;
import io.hadron.launch.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that start again at other addresses, as pods or restored machines do. */
@Timeout(600)
@Tag("slow")
@Tag("campaign")
class AddressTest {
    @TempDir Path folder;

    @Test
    void oneOfThreeIsFoundAtItsNewAddress() throws Exception {
        try (RealCluster cluster = RealCluster.start(folder, 3)) {
            RealNode moving = cluster.node(1);
            moving.kill();
            move(moving, "127.0.1.21").set("HADRON_CLUSTER_JOIN", "").start();
            try (HadronClient client = HadronClient.connect(cluster.node(3).url())) {
                RealCluster.await(
                        client,
                        "node 1 is up where it is now",
                        status ->
                                RealCluster.find(status, 1).state().equals("up")
                                        && RealCluster.find(status, 1)
                                                .address()
                                                .equals("127.0.1.21:" + moving.port())
                                        && status.controllerVoters().size() == 3);
            }
        }
    }

    /** Nobody is where anybody looks: only the configuration says where the others are. */
    @ParameterizedTest(name = "IPv6: {0}")
    @ValueSource(booleans = {false, true})
    void allMeetAtTheAddressesThatTheyAreTold(boolean ipv6) throws Exception {
        assumeTrue(
                !ipv6 || NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null,
                "this machine has no IPv6");
        try (RealCluster cluster = RealCluster.start(folder, 3)) {
            String addresses =
                    IntStream.rangeClosed(1, 3)
                            .mapToObj(i ->
                                    (ipv6 ? "[::1]" : "127.0.1.2" + i)
                                            + ":"
                                            + cluster.node(i).port())
                            .collect(Collectors.joining(","));
            for (int i = 1; i <= 3; i++) {
                cluster.node(i).kill();
            }
            for (int i = 1; i <= 3; i++) {
                move(cluster.node(i), ipv6 ? "::1" : "127.0.1.2" + i)
                        .set("HADRON_CLUSTER_JOIN", addresses)
                        .begin();
            }
            org.awaitility.Awaitility.await("all serve")
                    .atMost(java.time.Duration.ofMinutes(4))
                    .until(() ->
                            IntStream.rangeClosed(1, 3)
                                    .allMatch(i -> cluster.node(i).log().contains("ready hadron")));
            try (HadronClient client = HadronClient.connect("hadron://" + addresses)) {
                RealCluster.await(
                        client,
                        "all are up",
                        status ->
                                status.ready()
                                        && status.nodes().stream()
                                                .allMatch(node ->
                                                        node.state().equals("up")
                                                                && addresses.contains(
                                                                        node.address())));
            }
        }
    }

    /**
     * One votes, and the other one only listens: it sends its changes to where the first one is.
     */
    @Test
    void whoOnlyListensFindsTheOneThatVotesAtItsNewPort() throws Exception {
        try (RealCluster cluster = RealCluster.start(folder, 2)) {
            cluster.node(1).kill();
            cluster.node(1)
                    .set("HADRON_CONTROLLER_PORT", Integer.toString(LocalPorts.free()))
                    .start();
            try (HadronClient client = HadronClient.connect(cluster.node(2).url())) {
                Streams.apply(client, "kind: Stream\nmetadata: {name: orders}\n");
            }
        }
    }

    /** It has the newest data, and would vote in the name of the node that runs. */
    @Test
    void aCopyOfANodeThatRunsIsNotTakenForItAtAnotherAddress() throws Exception {
        try (RealCluster cluster = RealCluster.start(folder, 3)) {
            RealNode original = cluster.node(2);
            original.signal("STOP");
            Path copy = folder.resolve("copy");
            copy(original.data(), copy);
            original.signal("CONT");
            cluster.await(
                    "node 2 is up", status -> RealCluster.find(status, 2).state().equals("up"));
            try (RealNode twin = new RealNode(copy)) {
                twin.command(
                        "start",
                        "--data",
                        copy.toString(),
                        "--port",
                        Integer.toString(original.port()),
                        "--http-port",
                        "0");
                for (String same :
                        new String[] {
                            "HADRON_NODE_ID",
                            "HADRON_CLUSTER_SECRET",
                            "HADRON_CONTROLLER_PORT",
                            "HADRON_PEER_PORT"
                        }) {
                    twin.set(same, original.setting(same));
                }
                move(twin, "127.0.1.22").begin();
                // It waits for the end of the first one before it gives up.
                org.awaitility.Awaitility.await("the second process ends")
                        .atMost(java.time.Duration.ofMinutes(4))
                        .until(() -> !twin.isAlive());
                assertThat(twin.awaitExit()).isEqualTo(1);
                assertThat(twin.log()).contains("another process of this node runs at");
            }
            cluster.await(
                    "node 2 is still the one that it was",
                    status -> RealCluster.find(status, 2).state().equals("up"));
            assertThat(original.isAlive()).isTrue();
        }
    }

    private static RealNode move(RealNode node, String host) {
        return node.set("HADRON_LISTEN_HOST", host)
                .set("HADRON_PEER_HOST", host)
                .set("HADRON_CONTROLLER_HOST", host);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
