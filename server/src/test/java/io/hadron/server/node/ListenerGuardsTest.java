package io.hadron.server.node;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.TlsOptions;
import io.hadron.launch.LocalPorts;
import io.hadron.proto.tls.TlsVersions;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.config.TlsConfig.Clients;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.server.tls.TestTls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A secured node with one listener that shares its certificate, and one that has its own. */
class ListenerGuardsTest {
    @TempDir static Path temporary;
    private static final int SHARED = LocalPorts.free();
    private static final int OWN = LocalPorts.free();
    private static CertificateFolder main;
    private static CertificateFolder other;
    private static InProcessNode node;

    @BeforeAll
    static void start() throws Exception {
        main = TestTls.create(temporary.resolve("main"));
        other = TestTls.create(temporary.resolve("other"));
        node =
                new InProcessNode(
                        "security.mode=required",
                        "listen.tls.certificate=" + main.nodeCertificate("localhost"),
                        "listen.tls.key=" + main.nodeKey("localhost"),
                        "listeners=[{name: shared, port: %d}, {name: own, port: %d, tls: %s}]"
                                .formatted(
                                        SHARED,
                                        OWN,
                                        TestTls.yaml(other, "localhost", Clients.NONE)));
        until(() -> !node.adminToken().isEmpty());
    }

    @AfterAll
    static void stop() {
        node.close();
        assertThatThrownBy(() -> TestTls.plain(OWN).close()).isInstanceOf(ConnectException.class);
    }

    private static ClientBuilder client(int port, CertificateFolder trusted) {
        return HadronClient.builder("hadron+tls://localhost:" + port)
                .connectTimeout(PATIENCE)
                .tls(TlsOptions.defaults().withAuthorities(trusted.authority()));
    }

    private static String metrics() throws IOException {
        try (Socket socket =
                TestTls.over(
                        TestTls.plain(node.adminPort()), TestTls.trusting(main), "localhost")) {
            socket.getOutputStream()
                    .write(
                            ("GET /metrics HTTP/1.0\r\nAuthorization: Bearer "
                                            + node.adminToken()
                                            + "\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void eachListenerServesItsCertificateAndDemandsTlsAndAToken() {
        Map.of(SHARED, main, OWN, other)
                .forEach((port, trusted) -> {
                    client(port, trusted).token(node.adminToken()).connect().close();
                    assertThatThrownBy(() -> client(port, trusted).connect())
                            .isInstanceOf(HadronException.Unauthorized.class);
                    assertThatThrownBy(() ->
                                    HadronClient.builder("hadron://localhost:" + port)
                                            .connectTimeout(PATIENCE)
                                            .token(node.adminToken())
                                            .connect())
                            .hasMessageContaining("requires TLS");
                });
        assertThatThrownBy(() -> client(OWN, main).token(node.adminToken()).connect())
                .hasMessageContaining("not trusted");
    }

    @Test
    void handshakesOfAllListenersCountTogether() throws Exception {
        try (Socket shared = TestTls.plain(SHARED);
                Socket own = TestTls.plain(OWN)) {
            for (Socket socket : List.of(shared, own)) {
                socket.getOutputStream().write(TlsVersions.HANDSHAKE_RECORD);
            }
            // The gauge shows the count that the broker port holds against its limit.
            until(() -> metrics().contains("hadron_tls_handshakes_open 2"));
        }
    }

    @Test
    void aListenersCertificateIsWatched() throws Exception {
        other.create(
                List.of("localhost"),
                List.of(),
                Instant.now().minus(Duration.ofDays(360)),
                Duration.ofDays(365));
        until(() ->
                metrics().contains("hadron_tls_certificate_due{section=\"listeners.own.tls\"} 1"));
    }

    @Test
    void listenersShareTheLimitOfConnections() throws Exception {
        int port = LocalPorts.free();
        try (var small =
                        new InProcessNode(
                                "limits.maxConnections=1",
                                "listeners=[{name: a, port: " + port + "}]");
                Socket _ = TestTls.plain(port)) {
            until(() ->
                    new String(
                                    URI.create(small.base() + "/metrics")
                                            .toURL()
                                            .openStream()
                                            .readAllBytes(),
                                    StandardCharsets.UTF_8)
                            .contains("hadron_listener_connections{listener=\"a\"} 1"));
            try (Socket second = TestTls.plain(small.port())) {
                assertThat(
                                new String(
                                        second.getInputStream().readAllBytes(),
                                        StandardCharsets.ISO_8859_1))
                        .containsPattern("limit of 1 connection\\b");
            }
        }
    }

    @Test
    void aTakenPortEndsTheStartAndIsNamed() {
        assertThatThrownBy(() ->
                        new InProcessNode(
                                temporary.resolve("second"),
                                "listeners=[{name: a, port: " + OWN + "}]"))
                .cause()
                .isInstanceOfSatisfying(
                        NodeStartException.class,
                        failure -> assertThat(failure.advice()).contains("listeners.a.port"));
    }

    @Test
    void warnsOfAWrongName() {
        ServerConfig config =
                ConfigLoader.parse(
                        "test",
                        """
                        security: {mode: required}
                        listen: {tls: {certificate: c, key: k, authorities: a, clients: required}}
                        listeners: [{name: a, advertisedHost: far}]
                        """);
        assertThat(TlsStart.warnings(config, config.listeners().getFirst(), List.of("near")))
                .singleElement()
                .asString()
                .contains("sent to far");
    }
}
