package io.hadron.raft.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.core.model.SecurityMode;
import io.hadron.raft.ControllerConfig.Mode;
import io.hadron.raft.ControllerConfig.Timing;
import io.hadron.raft.ControllerTls;
import io.hadron.raft.host.SegmentSize;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ControllerTlsTest {
    private static final String PASSWORD = "for tests";
    private static final Timing SHORT_LOG =
            new Timing(Duration.ofMillis(300), Duration.ofSeconds(10), 10, 5);
    private static final byte[] HTTP2_PREFACE =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private static ControllerTls.Keys keys;

    @TempDir Path dir;

    @BeforeAll
    static void makeKey(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("key.p12");
        Process keytool =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "keytool")
                                        .toString(),
                                "-genkeypair",
                                "-keyalg",
                                "EC",
                                "-groupname",
                                "secp256r1",
                                "-dname",
                                "CN=test",
                                "-ext",
                                "san=ip:127.0.0.1,dns:localhost",
                                "-storepass",
                                PASSWORD,
                                "-keystore",
                                file.toString())
                        .start();
        assertThat(keytool.waitFor()).isZero();
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
        own.init(store, PASSWORD.toCharArray());
        TrustManagerFactory others = TrustManagerFactory.getInstance("PKIX");
        others.init(store);
        keys = new ControllerTls.Keys(own.getKeyManagers()[0], others.getTrustManagers()[0]);
    }

    @ParameterizedTest
    @CsvSource({"OPEN, MIXED", "REQUIRED, MIXED"})
    void neighbouringModesExchangeStateEntriesAndCommands(SecurityMode first, SecurityMode second)
            throws Exception {
        long segmentBytes = SegmentSize.set(256);
        try (ControllerCluster cluster = found(first)) {
            for (int i = 0; i < 40; i++) {
                cluster.run(1, new AllocateProducerIds(1));
            }
            ControllerCluster.await(
                    "a shortened log",
                    () -> cluster.raft(1).view().division().getRaftLog().getStartIndex() > 0);
            cluster.tls.put(2, new ControllerTls(second, () -> keys));

            cluster.join(2);
            cluster.run(2, new AllocateProducerIds(1));

            cluster.assertEqualStates();
            assertThat(cluster.node(2).replaced).isNotEmpty();
            cluster.assertNothingFatal();
        } finally {
            SegmentSize.set(segmentBytes);
        }
    }

    @Test
    void requiredGreetsOnlyTheKeyOverTls13() throws Exception {
        try (ControllerCluster cluster = found(SecurityMode.REQUIRED)) {
            int port = cluster.controller(1).port();

            assertThat(greets(new Socket(InetAddress.getLoopbackAddress(), port))).isFalse();
            assertThat(greets(dial(port, "TLSv1.3"))).isFalse();
            assertThat(greets(dial(port, "TLSv1.2", keys.own()))).isFalse();
            assertThat(greets(dial(port, "TLSv1.3", keys.own()))).isTrue();
            try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertThat(greets(new Socket(InetAddress.getLoopbackAddress(), port)))
                        .as("accepted after it")
                        .isFalse();
                cluster.stop(1);
                assertThat(greets(silent)).isFalse();
            }
        }
    }

    private ControllerCluster found(SecurityMode mode) throws Exception {
        ControllerCluster cluster = new ControllerCluster(dir, SHORT_LOG);
        cluster.tls.put(1, new ControllerTls(mode, () -> keys));
        cluster.start(1, Mode.BOOTSTRAP);
        cluster.run(1, Wishes.nodeStarted(1));
        return cluster;
    }

    private static Socket dial(int port, String protocol, KeyManager... own) throws Exception {
        SSLContext context = SSLContext.getInstance(protocol);
        context.init(own, new TrustManager[] {keys.others()}, null);
        return context.getSocketFactory().createSocket("127.0.0.1", port);
    }

    private static boolean greets(Socket socket) throws IOException {
        try (socket) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(HTTP2_PREFACE);
            return socket.getInputStream().read() >= 0;
        } catch (SSLException | SocketException refused) {
            return false;
        }
    }
}
