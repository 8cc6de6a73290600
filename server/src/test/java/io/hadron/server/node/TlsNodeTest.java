package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.TlsOptions;
import io.hadron.client.admin.ChangeSet;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.config.TlsConfig.Clients;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.server.tls.TestTls;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole node that requires TLS. */
class TlsNodeTest {
    @TempDir static Path temporary;
    private static CertificateFolder folder;
    private static CertificateFolder adminFolder;
    private static HadronNode node;
    private static String token;

    @BeforeAll
    static void start() throws Exception {
        folder = TestTls.create(temporary.resolve("certs"));
        adminFolder = TestTls.create(temporary.resolve("admin-certs"));
        node =
                InProcessNode.startFrom(
                        config("data", TestTls.yaml(folder, "localhost", Clients.NONE)));
        Path file = temporary.resolve("data/admin-token");
        TestTls.await().until(() -> Files.exists(file));
        token = Files.readString(file).strip();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static ServerConfig config(String data, String tls) {
        return ConfigLoader.parse(
                "test",
                """
                node: {data: '%s'}
                security: {mode: required}
                network: {handshakeTimeout: 1m}
                controller: {port: 0}
                listen: {port: 0, tls: %s}
                admin: {port: 0, tls: %s}
                """
                        .formatted(
                                temporary.resolve(data),
                                tls,
                                TestTls.yaml(adminFolder, "localhost", Clients.NONE)));
    }

    private static String get(boolean tls, String path, String headers) throws IOException {
        Socket plain = TestTls.plain(node.adminPort());
        try (Socket socket =
                tls ? TestTls.over(plain, TestTls.trusting(adminFolder), "localhost") : plain) {
            socket.getOutputStream()
                    .write(
                            ("GET " + path + " HTTP/1.0\r\n" + headers + "\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String metrics(boolean tls) throws IOException {
        return get(tls, "/metrics", "Authorization: Bearer " + token + "\r\n");
    }

    @Test
    void onlyProbesAnswerPlainRequests() throws Exception {
        for (boolean tls : new boolean[] {false, true}) {
            assertThat(get(tls, "/health", "")).startsWith("HTTP/1.1 200");
            TestTls.await().until(() -> get(tls, "/ready?verbose", "").startsWith("HTTP/1.1 200"));
        }
        assertThat(metrics(false)).startsWith("HTTP/1.1 403").contains("https://");
        assertThat(metrics(true))
                .contains(
                        "hadron_tls_files_refused{section=\"admin.tls\"} 0",
                        "hadron_auth_stale_seconds",
                        "hadron_tls_handshakes_failed_total");
    }

    @Test
    void carriesRecordsOfAllSizesAcrossARenewal() throws Exception {
        try (HadronClient client =
                HadronClient.builder("hadron+tls://localhost:" + node.port())
                        .token(token)
                        .connectTimeout(Duration.ofMinutes(1))
                        .tls(TlsOptions.defaults().withAuthorities(folder.authority()))
                        .connect()) {
            client.admin()
                    .apply(
                            ChangeSet.of(
                                    "orders.yaml",
                                    "kind: Stream\nmetadata: {name: orders}\nspec: {partitions: 1, maxRecordSize: 20MiB}"));
            var renewed =
                    folder.create(
                            List.of("localhost"),
                            List.of(),
                            Instant.now().minus(Duration.ofDays(360)),
                            Duration.ofDays(365));
            try (Publisher publisher = client.publisher("orders");
                    Reader reader = client.reader("orders").from(StartAt.first()).open()) {
                for (int size : new int[] {1, 16_384, 131_072, 17 << 20, 3000}) {
                    byte[] value = new byte[size];
                    new Random(size).nextBytes(value);
                    publisher.publish(Event.ofType("t", value));
                    assertThat(Arrays.mismatch(reader.poll(Duration.ofMinutes(1)).value(), value))
                            .isEqualTo(-1);
                }
                TestTls.await()
                        .untilAsserted(() ->
                                assertThat(metrics(true))
                                        .contains(
                                                "hadron_tls_certificate_due{section=\"listen.tls\"} 1",
                                                "hadron_tls_certificate_expiry_timestamp_seconds{section=\"listen.tls\"} "
                                                        + (double)
                                                                renewed.getFirst()
                                                                        .expires()
                                                                        .getEpochSecond()));
                publisher.publish(Event.ofType("t", new byte[1]));
            }
        }
    }

    @Test
    void refusesToStartWithUnusableSettings() {
        assertThatThrownBy(() ->
                        InProcessNode.startFrom(
                                config("never", TestTls.yaml(folder, "missing", Clients.NONE))))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContainingAll("listen.tls", "node-missing.pem does not exist");
        assertThat(temporary.resolve("never")).doesNotExist();
        assertThatThrownBy(() -> config("never", "{key: k}"))
                .hasMessageContaining("must be set together");
        assertThatThrownBy(() -> config("never", "{clients: required}"))
                .hasMessageContaining("need listen.tls.certificate");
        assertThatThrownBy(() -> config("never", "{certificate: c, key: k, clients: optional}"))
                .hasMessageContaining("needs listen.tls.authorities");
    }

    @Test
    void warnsOfANameThatTheCertificateLacks() {
        ServerConfig config =
                ConfigLoader.parse(
                        "test",
                        "listen: {advertisedHost: a.b.test, tls: {certificate: c, key: k}}");
        assertThat(TlsStart.warnings(config, List.of("*.b.test"))).isEmpty();
        assertThat(TlsStart.warnings(config, List.of("*.test")))
                .singleElement()
                .asString()
                .contains("listen.advertisedHost");
    }
}
