package io.hadron.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import io.hadron.fixtures.os.Commands;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.ContainerCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes in containers. Needs a container engine and an image. */
@Tag("slow")
@Tag("alone")
class ContainersTest {
    private static final String IMAGE = System.getProperty("hadron.image", "hadron:latest");

    @TempDir private Path work;

    @BeforeEach
    void needsAnEngineAndTheImage() throws InterruptedException {
        String missing = Need.DOCKER.missing();
        assumeTrue(missing == null, "containers are not tested: " + missing);
        assumeTrue(hasImage(), "containers are not tested: there is no image " + IMAGE);
    }

    @Test
    void aKilledContainerLosesNothing() throws Exception {
        var options = new TrialOptions(1, 1, true, System.nanoTime() & 0xFFFFFF, IMAGE, Map.of());
        Result result = new Player(work, Silence.STREAM).play(Catalog.of("F01"), options);
        assertThat(result.problems()).as("seed %d", result.played().seed()).isEmpty();
    }

    /** The listeners are those of the Compose files, on free ports. */
    @Test
    void clientsInsideAndOutsideTheNetworkWorkAtOnce() throws Exception {
        var options =
                ClusterOptions.direct(3)
                        .withKafka()
                        .with("HADRON_KAFKA_INITIAL_REBALANCE_DELAY", "0s");
        List<String> kafka = new ArrayList<>();
        try (var cluster =
                new ContainerCluster(options, IMAGE, index -> work.resolve("node-" + index))) {
            cluster.preparing(node -> {
                int port = cluster.publish(node, 9092);
                kafka.add("127.0.0.1:" + port);
                node.set("HADRON_KAFKA_ADVERTISED_PORT", Integer.toString(port));
                node.set(
                        "HADRON_LISTENERS",
                        "[{name: inside, port: 7410, advertisedHost: %1$s}, {name: inside-kafka, protocol: kafka, port: 9102, advertisedHost: %1$s}]"
                                .formatted(node.name()));
            });
            cluster.start();
            String url = "hadron://127.0.0.1:" + cluster.nodes().getFirst().port();
            try (HadronClient client =
                    HadronClient.builder(url).requestTimeout(Duration.ofMinutes(2)).connect()) {
                client.admin()
                        .apply(
                                ChangeSet.of(
                                        "talk.yaml",
                                        "{kind: Stream, metadata: {name: %s}, spec: {partitions: %d, replicas: 3}}"
                                                .formatted(
                                                        TwoNetworksClient.STREAM,
                                                        TwoNetworksClient.PARTITIONS)));
            }

            try (var thread = Executors.newSingleThreadExecutor()) {
                Future<Set<String>> outside =
                        thread.submit(
                                () -> TwoNetworksClient.talk("outside", url, kafka.getFirst()));
                assertThat(
                                talkInside(cluster.networkId())
                                        .lines()
                                        .toList()
                                        .getLast()
                                        .split(" ", -1))
                        .contains("node-1:9102", "node-2:9102", "node-3:9102")
                        .allMatch(address -> address.matches("node-[123]:(7410|9102)"));
                assertThat(outside.get())
                        .containsAll(kafka)
                        .allMatch(address -> address.startsWith("127.0.0.1:"));
            }
        }
    }

    /** Runs the client with the image's own runtime and libraries. */
    private static String talkInside(String network) throws Exception {
        Path classes =
                Path.of(
                        TwoNetworksClient.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI());
        return Commands.run(
                "docker",
                "run",
                "--rm",
                "--network",
                network,
                "--volume",
                classes + ":/classes:ro",
                "--entrypoint",
                "/opt/hadron/runtime/bin/java",
                IMAGE,
                "@/opt/hadron/jvm/common.args",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                "/opt/hadron/lib/*:/classes",
                TwoNetworksClient.class.getName(),
                "inside",
                "hadron://node-1:7410",
                "node-1:9102");
    }

    private static boolean hasImage() throws InterruptedException {
        try {
            Commands.run("docker", "image", "inspect", IMAGE);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
