package io.hadron.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.TlsOptions;
import io.hadron.control.session.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.config.TlsConfig.Clients;
import io.hadron.server.tls.Protection;
import io.hadron.server.tls.TestTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java client meets good and bad certificates. */
class TlsClientTest {
    @TempDir Path temporary;
    private final EchoHandler handler = new EchoHandler();
    private final List<AutoCloseable> started = new ArrayList<>();
    private CertificateFolder folder;
    private TlsOptions trust;

    @BeforeEach
    void createCertificates() throws IOException {
        folder = TestTls.create(temporary);
        trust = TlsOptions.defaults().withAuthorities(folder.authority());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : started) {
            part.close();
        }
    }

    private String node(String tls, String more) throws IOException {
        ServerConfig config =
                ConfigLoader.parse(
                        "test",
                        "network: {handshakeTimeout: 1m}\nlisten: {port: 0, tls: "
                                + tls
                                + "}\n"
                                + more);
        NodePorts ports = new NodePorts(config);
        NetworkServer server =
                NetworkServer.start(
                        ports,
                        new NetworkContext(
                                config,
                                new NodeGreeting("c", "n" + started.size(), "1"),
                                handler,
                                NetworkEvents.NONE),
                        new PooledBuffers(1));
        started.addAll(List.of(server, ports.tls()));
        return "127.0.0.1:" + server.port();
    }

    private String node(String host, Clients clients) throws IOException {
        return node(TestTls.yaml(folder, host, clients), "security: {mode: required}");
    }

    private static ClientBuilder client(String nodes, TlsOptions tls) {
        return HadronClient.builder("hadron+tls://" + nodes)
                .tls(tls)
                .connectTimeout(Duration.ofMinutes(1));
    }

    private void assertRefused(ClientBuilder client, String... words) {
        assertThatThrownBy(client::connect)
                .hasMessageContainingAll(words)
                .hasMessageNotContaining("gave up")
                .isInstanceOfSatisfying(
                        HadronException.Unauthorized.class,
                        refusal -> {
                            assertThat(refusal.outcome())
                                    .isEqualTo(HadronException.Outcome.DEFINITE);
                            assertThat(refusal.why()).isEqualTo(FailureCause.TLS);
                        });
        assertThat(handler.opened).as("HELLOs that were read").hasValue(0);
    }

    private void issueAtDay(int day, List<String> nodes, List<String> clients) throws IOException {
        folder.create(nodes, clients, Instant.now().plus(Duration.ofDays(day)), Duration.ofDays(1));
    }

    @Test
    void namesAWrongScheme() throws Exception {
        assertRefused(
                HadronClient.builder("hadron://" + node("localhost", Clients.NONE))
                        .connectTimeout(Duration.ofMinutes(1)),
                "requires TLS",
                "hadron+tls://");
        assertRefused(client(node("{}", ""), trust), "has no TLS", "listen.tls");
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "mixed"})
    void weakerModesTakeBothSchemes(String mode) throws Exception {
        String node =
                node(
                        TestTls.yaml(folder, "localhost", Clients.NONE),
                        "security: {mode: " + mode + "}");
        try (var _ = HadronClient.builder(node).connectTimeout(Duration.ofMinutes(1)).connect();
                var _ = client(node, trust).connect()) {
            assertThat(handler.sessions)
                    .extracting(session -> session.protection())
                    .contains(Protection.PLAIN, Protection.TLS);
        }
    }

    @Test
    void namesEachFaultOfANodesCertificate() throws Exception {
        String good = node("localhost", Clients.NONE);
        assertRefused(
                HadronClient.builder("hadron+tls://" + good).connectTimeout(Duration.ofMinutes(1)),
                "is not trusted",
                "JVM's trust store",
                "--ca");
        Path foreign = TestTls.create(temporary.resolve("foreign")).authority();
        assertRefused(
                client(good, trust.withAuthorities(foreign)), "is not trusted", foreign.toString());
        issueAtDay(0, List.of("other.test"), List.of());
        assertRefused(
                client(node("other.test", Clients.NONE), trust),
                "does not match the host name 127.0.0.1",
                "other.test");
        issueAtDay(-2, List.of("localhost"), List.of());
        assertRefused(client(node("localhost", Clients.NONE), trust), "expired at", "renew");
        issueAtDay(2, List.of("localhost"), List.of());
        assertRefused(
                client(node("localhost", Clients.NONE), trust), "is not valid before", "clock");
        String ofAClient =
                "{certificate: '%s', key: '%s'}"
                        .formatted(folder.clientCertificate("app"), folder.clientKey("app"));
        assertRefused(client(node(ofAClient, ""), trust), "is not fit for a server");
    }

    @Test
    @Tag("slow")
    void namesEachFaultOfAClientsCertificate() throws Exception {
        String node = node("localhost", Clients.REQUIRED);
        assertRefused(client(node, trust), "requires a client certificate", "--client-cert");
        CertificateFolder foreign = TestTls.create(temporary.resolve("foreign"));
        assertRefused(
                client(node, showing(foreign)), "refused the client certificate, which is from");
        issueAtDay(-2, List.of(), List.of("app"));
        assertRefused(
                client(node, showing(folder)), "refused the client certificate, which expired");
        issueAtDay(0, List.of(), List.of("app"));
        client(node, showing(folder)).connect().close();
        assertThatThrownBy(client(node, trust.withAuthorities(temporary.resolve("none")))::connect)
                .isInstanceOf(HadronException.Invalid.class)
                .hasMessageContaining("none does not exist");
    }

    private TlsOptions showing(CertificateFolder from) {
        return trust.withCertificate(from.clientCertificate("app"), from.clientKey("app"));
    }

    @Test
    void passesOverANodeWithABadCertificate() throws Exception {
        issueAtDay(0, List.of("other.test"), List.of());
        client(node("other.test", Clients.NONE) + "," + node("localhost", Clients.NONE), trust)
                .connect()
                .close();
        assertThat(handler.opened).hasPositiveValue();
    }

    @Test
    @Tag("slow")
    void waitsForAStartingNodeAndReadsRenewedFiles() throws Exception {
        String node = node("localhost", Clients.REQUIRED);
        issueAtDay(-2, List.of(), List.of("app"));
        try (ServerSocket starting = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            starting.setSoTimeout(60_000);
            var connecting =
                    CompletableFuture.supplyAsync(
                            client(
                                            "127.0.0.1:" + starting.getLocalPort() + "," + node,
                                            showing(folder))
                                    ::connect);
            starting.accept().close();
            starting.accept().close();
            assertThat(connecting).isNotDone();
            issueAtDay(0, List.of(), List.of("app"));
            starting.close();
            connecting.get().close();
        }
    }

    @Test
    void aRunningClientOutlastsABadCertificate() throws Exception {
        try (HadronClient client =
                client(node("localhost", Clients.NONE), trust)
                        .requestTimeout(Duration.ofMillis(200))
                        .connect()) {
            byte[] right = Files.readAllBytes(folder.authority());
            Files.write(
                    folder.authority(),
                    Files.readAllBytes(TestTls.create(temporary.resolve("foreign")).authority()));
            handler.sessions.forEach(
                    session -> session.abort(Failures.of(ErrorCode.SHUTTING_DOWN, "restart")));
            TestTls.await()
                    .untilAsserted(() ->
                            assertThatThrownBy(client.admin()::status)
                                    .isInstanceOf(HadronException.Unavailable.class)
                                    .hasMessageContaining("is not trusted"));
            Files.write(folder.authority(), right);
            TestTls.await().ignoreExceptions().untilAsserted(client.admin()::status);
        }
    }

    @Test
    @Tag("slow")
    void aFullNodeIsWorthARetry() throws Exception {
        String node =
                node(
                        TestTls.yaml(folder, "localhost", Clients.NONE),
                        "limits: {maxConnections: 1}");
        try (var _ = client(node, trust).connect()) {
            TestTls.await()
                    .untilAsserted(() ->
                            assertThatThrownBy(
                                            client(node, trust)
                                                            .connectTimeout(Duration.ofMillis(200))
                                                    ::connect)
                                    .isInstanceOf(HadronException.Unavailable.class)
                                    .hasMessageContaining("OVERLOADED"));
        }
    }
}
