package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.fixtures.node.RealNode;
import io.hadron.launch.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that may open few files. */
@Timeout(300)
@Tag("slow")
class FileHandlesTest {
    private static final int FILES = 400;

    @TempDir private Path folder;

    private static List<Socket> connect(int port) throws IOException {
        List<Socket> idle = new ArrayList<>();
        for (int i = 0; i < FILES; i++) {
            idle.add(new Socket(InetAddress.getLoopbackAddress(), port));
        }
        return idle;
    }

    private static void close(List<Socket> sockets) throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void idleConnectionsTakeNoneFromTheStore() throws Exception {
        try (RealNode node = new RealNode(folder.resolve("node"))) {
            int controllerPort = LocalPorts.free();
            node.under("prlimit", "--nofile=" + FILES)
                    .set("HADRON_CONTROLLER_PORT", Integer.toString(controllerPort))
                    .set("HADRON_NETWORK_HANDSHAKE_TIMEOUT", "1m")
                    .set("HADRON_STORAGE_MEMTABLES", "1MiB")
                    .start();
            try (HadronClient client = HadronClient.connect(node.url())) {
                Streams.apply(client, "{kind: Stream, metadata: {name: live}}");
                List<Socket> brokers = connect(node.port());
                List<Socket> admins = connect(node.adminPort());
                List<Socket> controllers = connect(controllerPort);
                String value = "x".repeat(100_000);
                assertThatCode(() ->
                                Streams.publish(client, "live", 300, i -> Event.record("k", value)))
                        .as(node::log)
                        .doesNotThrowAnyException();
                close(admins);
                close(controllers);
                await("an answer of the admin port")
                        .atMost(Duration.ofSeconds(60))
                        .ignoreExceptions()
                        .until(() ->
                                node.metric("hadron_connections_refused_total{port=\"broker\"}") > 0
                                        && node.metric(
                                                        "hadron_connections_refused_total{port=\"admin\"}")
                                                > 0);
                close(brokers);
                assertThat(node.log())
                        .contains("connections, and refuses")
                        .contains("the limit of open files (" + FILES + ")")
                        .doesNotContain("Too many open files");
            }
            assertThat(node.stop()).isZero();
        }
    }

    @Test
    void tooFewAreRefusedAtTheStart() throws Exception {
        try (RealNode node = new RealNode(folder.resolve("node"))) {
            node.under("prlimit", "--nofile=200");
            assertThat(node.startExpectingExit()).isEqualTo(1);
            assertThat(node.log())
                    .contains("this process may open 200 files", "LimitNOFILE=16384")
                    .doesNotContain("\tat ");
        }
    }
}
