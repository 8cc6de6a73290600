package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.HadronClient;
import io.hadron.fixtures.node.RealNode;
import io.hadron.launch.Jvm;
import io.hadron.launch.LocalPorts;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Kafka port of real processes: its flag, its feature level, and a node without it. */
@Timeout(600)
@Tag("slow")
@Tag("campaign")
class KafkaPortTest {
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final byte[] API_VERSIONS =
            HexFormat.of().parseHex("0000000a0012000000000001ffff");

    @TempDir Path folder;

    private static boolean answers(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(API_VERSIONS);
            return socket.getInputStream().read() >= 0;
        } catch (SocketException _) {
            return false;
        }
    }

    @Test
    void thePortServesFromTheUpgradeOnAndLeavesNoTraceWhenItIsOff() throws Exception {
        int port = LocalPorts.free();
        try (RealNode node =
                new RealNode(folder)
                        .jvm("-Dhadron.dev.level=9")
                        .set("HADRON_CONTROLLER_PORT", "0")) {
            node.command("start", "--http-port", "0", "--kafka-port", Integer.toString(port));
            try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                assertThat(node.startExpectingExit()).isEqualTo(1);
                assertThat(node.log())
                        .contains("set kafka.port (--kafka-port)")
                        .doesNotContain("\tat ");
            }
            node.start();
            assertThat(answers(port)).isFalse();
            await().atMost(PATIENCE)
                    .until(() ->
                            node.log()
                                    .contains(
                                            "on the Kafka port: Kafka's protocol needs feature level 10"));
            try (HadronClient client = connect(node)) {
                assertThat(kafkaAddress(client)).isEqualTo("127.0.0.1:" + port);
                client.admin().upgrade(false);
            }
            await().atMost(PATIENCE).until(() -> answers(port));
            assertThat(node.stop()).isZero();

            Path classes = folder.resolve("classes.txt");
            node.jvm("-Xlog:class+load:file=" + classes)
                    .command("start", "--http-port", "0")
                    .start();
            try (HadronClient client = connect(node)) {
                assertThat(kafkaAddress(client)).isEmpty();
            }
            assertThat(Files.readAllLines(classes))
                    .isNotEmpty()
                    .noneMatch(line -> line.matches(".* (org.apache|io.hadron).kafka\\..*"));
        }
    }

    @Test
    void aDevClusterPrintsThePortsOfAllNodes() throws Exception {
        NodeProcess cluster =
                NodeCommand.java(Jvm.frugalFlags("-Xmx384m"), Jvm.ownClasses())
                        .dev(folder, 0, 0)
                        .arguments("--nodes", "2", "--kafka-port", "0")
                        .start("the cluster");
        try {
            String[] addresses = cluster.awaitReady(PATIENCE).kafka().split(",", -1);
            assertThat(addresses).hasSize(2).doesNotHaveDuplicates();
            for (String address : addresses) {
                assertThat(answers(Integer.parseInt(address.replace("127.0.0.1:", "")))).isTrue();
            }
        } finally {
            cluster.stop(PATIENCE);
        }
    }

    private static HadronClient connect(RealNode node) {
        return HadronClient.builder(node.url())
                .connectTimeout(PATIENCE)
                .requestTimeout(PATIENCE)
                .connect();
    }

    private static String kafkaAddress(HadronClient client) {
        return client.admin().status().nodes().getFirst().kafkaAddress();
    }
}
