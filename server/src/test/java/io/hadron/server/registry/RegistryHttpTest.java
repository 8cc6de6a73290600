package io.hadron.server.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.hadron.core.model.QualifiedName;
import io.hadron.server.api.Shop;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.tls.TestTls;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistryHttpTest {
    private static final Path NONE = Path.of("");
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static RegistryHttp client(String url, Duration patience) {
        return new RegistryHttp(new RegistryAccess(url, "", "", NONE, NONE, NONE), patience);
    }

    @Test
    void aConsumerReadsOnlyTheSubjectsOfItsStream() throws Exception {
        try (StubRegistry stub = new StubRegistry()) {
            stub.server.createContext(
                    "/schemas/ids/1/subjects",
                    exchange -> {
                        try (exchange) {
                            exchange.sendResponseHeaders(200, 0);
                            exchange.getResponseBody()
                                    .write(
                                            "[\"shop.orders-value\"]"
                                                    .getBytes(StandardCharsets.UTF_8));
                        }
                    });
            RegistryHttp http = client(stub.urlWithPassword(), PATIENCE);
            var filter =
                    new SubjectFilter(
                            List.of("{namespace}.{stream}-*", "common.*"), () -> Shop.STATE);
            QualifiedName other = QualifiedName.parse("lab/orders");

            assertThat(filter.read(http, QualifiedName.parse("shop/orders"), "", 1).body())
                    .contains("Order");
            assertThat(filter.read(http, other, "", 1).problem()).contains("denies schema 1");
            assertThat(filter.read(http, other, "shop.orders-value", 1).problem())
                    .contains("denies");
            assertThat(filter.read(http, other, "common.money", 1).problem())
                    .contains("has no version");
        }
    }

    @Test
    void eachRefusalHasItsCause() throws Exception {
        try (StubRegistry stub = new StubRegistry()) {
            stub.server.createContext(
                    "/schemas/ids/3",
                    exchange -> {
                        exchange.getResponseHeaders().add("Location", "/schemas/ids/1");
                        exchange.sendResponseHeaders(307, -1);
                        exchange.close();
                    });
            stub.server.createContext(
                    "/schemas/ids/4",
                    exchange -> {
                        try (exchange) {
                            exchange.sendResponseHeaders(200, 0);
                            exchange.getResponseBody().write(new byte[2 << 20]);
                        }
                    });
            RegistryHttp http = client(stub.urlWithPassword() + "/", PATIENCE);
            assertThat(http.read("", 1).body()).contains("Order");
            assertThat(http.read("", 2))
                    .isEqualTo(new RegistryHttp.Answer("", "the registry has no schema 2", false));
            assertThat(http.read("", 3).problem()).contains("redirects");
            assertThat(http.read("", 4).problem()).contains("larger than 1 MiB");
            assertThat(client(stub.url(), PATIENCE).read("", 1).problem()).contains("password");

            stub.asked.clear();
            http.read("a b/c.proto?", 2);
            assertThat(http.read("a/../..", 2).problem()).contains("invalid subject");
            assertThat(stub.asked)
                    .containsExactly("/subjects/a%20b%2Fc.proto%3F/versions/2?deleted=true");
        }
    }

    @Test
    void aBodyThatNeverEndsIsAnOutage() throws Exception {
        try (StubRegistry stub = new StubRegistry()) {
            stub.server.createContext(
                    "/schemas",
                    exchange -> {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().flush();
                    });
            assertThat(client(stub.url(), Duration.ofSeconds(1)).read("", 1))
                    .isEqualTo(
                            new RegistryHttp.Answer(
                                    "", "the registry does not answer within 1 s", true));
        }
    }

    @Test
    void bothSidesCheckCertificates(@TempDir Path folder) throws Exception {
        CertificateFolder made = TestTls.create(folder);
        RegistryAccess own =
                new RegistryAccess(
                        "https://localhost",
                        "",
                        "",
                        made.authority(),
                        made.nodeCertificate("localhost"),
                        made.nodeKey("localhost"));
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(
                new HttpsConfigurator(own.tls()) {
                    @Override
                    public void configure(HttpsParameters parameters) {
                        SSLParameters demands = getSSLContext().getDefaultSSLParameters();
                        demands.setNeedClientAuth(true);
                        parameters.setSSLParameters(demands);
                    }
                });
        try (StubRegistry stub = new StubRegistry(server)) {
            Path certificate = made.clientCertificate("app");
            Path key = made.clientKey("app");
            assertThat(readWith(stub, made.authority(), certificate, key).body()).contains("Order");
            assertThat(readWith(stub, made.authority(), NONE, NONE).problem()).isNotEmpty();
            assertThat(readWith(stub, NONE, certificate, key).problem()).contains("not trusted");
            assertThat(readWith(stub, folder.resolve("absent.pem"), NONE, NONE).problem())
                    .contains("absent.pem");
            assertThat(stub.asked).hasSize(1);
        }
    }

    private static RegistryHttp.Answer readWith(
            StubRegistry stub, Path ca, Path certificate, Path key) throws InterruptedException {
        String url = stub.url().replace("http:", "https:");
        return new RegistryHttp(
                        new RegistryAccess(
                                url,
                                StubRegistry.USER,
                                StubRegistry.PASSWORD,
                                ca,
                                certificate,
                                key),
                        PATIENCE)
                .read("", 1);
    }

    @Test
    void theSettingsShowNoSecret() {
        assertThat(
                        ConfigLoader.parse(
                                        "test",
                                        "schemaRegistry: {url: 'http://a:sesame@localhost', username: a, password: sesame}")
                                .toString())
                .doesNotContain("sesame");
        assertThatThrownBy(() ->
                        ConfigLoader.parse("test", "schemaRegistry: {url: 'a:sesame@localhost'}"))
                .hasMessageContaining("must look like")
                .hasMessageNotContaining("sesame");
    }
}
