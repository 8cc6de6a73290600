package io.hadron.server.oidc;

import static io.hadron.server.oidc.FakeIssuer.page;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.tls.TestTls;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyDownloadTest {
    @AutoClose private final FakeIssuer issuer = new FakeIssuer();
    private KeySource source = new KeySource(issuer.url, "", "");
    private Duration time = Duration.ofMinutes(1);

    KeyDownloadTest() throws Exception {}

    private void fails(String cause) {
        assertThatThrownBy(() -> KeyDownload.run(source, time))
                .isInstanceOf(NoKeysException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("\n");
    }

    @Test
    void statedKeysNeedNoDiscoveryAndUnfitOnesAreSkipped() throws Exception {
        JWK good = issuer.key.toPublicJWK();
        JWK weak = new RSAKeyGenerator(1024, true).generate().toPublicJWK();
        JWK forEncryption = new ECKey.Builder(good.toECKey()).keyUse(KeyUse.ENCRYPTION).build();
        List<Object> keys = List.of("{\"kty\":\"new\"}", weak, forEncryption, issuer.key, good);
        issuer.pages.put("/set", page(200, "\uFEFF{\"keys\":" + keys + "}"));

        assertThat(KeyDownload.run(new KeySource(issuer.url, issuer.url + "/set", ""), time))
                .containsExactly(good);
        assertThat(issuer.asked).containsExactly("/set");
    }

    @Test
    void discoveryCannotLeadAstray() {
        issuer.describe(issuer.url + "/\\nother", issuer.url + "/keys");
        fails("another issuer");
        issuer.describe(issuer.url, issuer.url.replace("http", "ftp") + "/keys");
        fails("jwks_uri is refused");
        issuer.describe(issuer.url, issuer.url + "/moved");
        issuer.pages.put(
                "/moved",
                exchange -> {
                    exchange.getResponseHeaders().add("Location", issuer.url + "/keys");
                    page(302, "").handle(exchange);
                });
        fails("redirects are not followed");
        assertThat(issuer.asked).doesNotContain("/keys");
    }

    @Test
    void answersAreBoundedInSizeAndTime() {
        issuer.pages.put("/keys", page(200, "<html>Sign in</html>"));
        fails("no JSON object");
        issuer.pages.put("/keys", page(200, "{}"));
        fails("no set");
        issuer.pages.put("/keys", page(200, "{\"keys\":[]}" + " ".repeat(1 << 20)));
        fails("larger than 1 MiB");
        issuer.pages.put(
                "/keys",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write('{');
                    exchange.getResponseBody().flush();
                });
        time = Duration.ofMillis(200);
        fails("does not answer in time");
    }

    @Test
    void authoritiesDecideWhichCertificateIsTrusted(@TempDir Path folder) throws Exception {
        CertificateFolder files = TestTls.create(folder);
        var tls =
                SslContextBuilder.forServer(
                                files.nodeCertificate("localhost").toFile(),
                                files.nodeKey("localhost").toFile())
                        .sslProvider(SslProvider.JDK)
                        .build();
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(((JdkSslContext) tls).context()));
        try (FakeIssuer secure = new FakeIssuer(server)) {
            source = new KeySource(secure.url, "", "");
            fails("certificate is not accepted");
            source =
                    new KeySource(
                            secure.url,
                            "",
                            "\uFEFF" + Files.readString(files.authority()).replace("\n", "\r\n"));
            assertThat(KeyDownload.run(source, time)).hasSize(1);
            secure.describe(secure.url, issuer.url + "/keys");
            fails("leads away from HTTPS");
        }
    }
}
