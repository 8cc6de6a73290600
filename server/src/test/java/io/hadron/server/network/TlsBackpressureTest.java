package io.hadron.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.wire.ReadPush;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.TlsConfig.Clients;
import io.hadron.server.session.Session;
import io.hadron.server.tls.TestTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Back-pressure holds under TLS as it does without. */
@Tag("slow")
class TlsBackpressureTest extends BackpressureTest {
    private static NodePorts ports;
    private static SSLContext trust;

    @BeforeAll
    static void createCertificates(@TempDir Path temporary) throws IOException {
        CertificateFolder folder = TestTls.create(temporary);
        ports =
                new NodePorts(
                        ConfigLoader.parse(
                                "test",
                                "network: {handshakeTimeout: 1m}\nlisten: {port: 0, tls: "
                                        + TestTls.yaml(folder, "localhost", Clients.NONE)
                                        + "}"));
        ports.tls().close();
        trust = TestTls.trusting(folder);
    }

    @Override
    NodePorts ports() {
        return ports;
    }

    @Override
    WireClient greeted(int port) throws Exception {
        SSLSocket socket = TestTls.over(TestTls.plain(port), trust, "localhost");
        // The JDK's fastest cipher without the optimizing compiler.
        socket.setEnabledCipherSuites(new String[] {"TLS_CHACHA20_POLY1305_SHA256"});
        WireClient client = new WireClient(socket);
        client.hello(1, 1);
        client.welcome();
        return client;
    }

    @Test
    void decryptsNothingMoreWhileReadingIsPaused() throws Exception {
        handler.hold = true;
        try (WireClient client = greeted(server.port())) {
            Thread sender = Thread.ofVirtual().start(() -> sendAll(client, 10));
            TestTls.await().until(() -> handler.held.size() == 3);
            TestTls.await()
                    .during(Duration.ofMillis(500))
                    .until(() -> buffers.usedBytes() < 5 << 20);
            for (int i = 0; i < 10; i++) {
                TestTls.await().until(() -> !handler.held.isEmpty());
                handler.held.remove().release();
            }
            sender.join();
        }
    }

    @Test
    void encryptsALargePushOnlyAsFastAsItIsRead() throws Exception {
        try (WireClient client = greeted(server.port())) {
            TestTls.await().until(() -> !handler.sessions.isEmpty());
            Session session = handler.sessions.element();
            var payload = buffers.allocate(48 << 20);
            long before = buffers.heldBytes();
            session.push(1, ReadPush.getDefaultInstance(), List.of(payload));
            client.socket().getInputStream().skipNBytes(1 << 16);
            assertThat(session.pendingBytes()).isGreaterThan(16 << 20);
            assertThat(buffers.heldBytes() - before).isLessThanOrEqualTo(8 << 20);
        }
    }
}
