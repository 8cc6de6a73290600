package io.hadron.kafka.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.hadron.kafka.fixture.TestCluster;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka's Java client gets its token from an issuer, with the settings of the guide. */
@Tag("slow")
class BearerClientTest {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private final TestCluster node = TestCluster.secured();
    private HttpServer issuer;
    private String url;
    private ECKey key;

    @BeforeEach
    void startIssuer() throws Exception {
        key = newKey();
        issuer = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        url = "http://127.0.0.1:" + issuer.getAddress().getPort();
        serve("/keys", new JWKSet(key).toString());
        issuer.start();
        System.setProperty(ALLOWED_URLS, url + "/token");
        node.apply(
                "{kind: Issuer, metadata: {name: bearer}, spec: {issuer: '%s', keys: '%s/keys', audience: hadron, roles: [{role: viewer}]}}"
                        .formatted(url, url));
    }

    @AfterEach
    void stopIssuer() {
        System.clearProperty(ALLOWED_URLS);
        issuer.stop(0);
    }

    @Test
    void aTokenGivesTheRolesOfItsIssuer() throws Exception {
        String topic = node.newTopic(1);
        try (Admin admin = clientWithTokenSignedBy(key)) {
            assertThat(admin.listTopics().names().get()).contains(topic);
            assertThatThrownBy(() -> admin.deleteTopics(List.of(topic)).all().get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void aWrongSignatureFailsTheLogin() throws Exception {
        try (Admin admin = clientWithTokenSignedBy(newKey())) {
            assertThatThrownBy(() -> admin.listTopics().names().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class)
                    .hasMessageContaining("Authentication failed: ");
        }
    }

    private Admin clientWithTokenSignedBy(ECKey signer) throws IOException, JOSEException {
        SignedJWT token =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(signer.getKeyID()).build(),
                        new JWTClaimsSet.Builder()
                                .issuer(url)
                                .audience("hadron")
                                .subject("app")
                                .claim("exp", Instant.now().getEpochSecond() + 3_600)
                                .build());
        token.sign(new ECDSASigner(signer));
        serve("/token", "{\"access_token\":\"" + token.serialize() + "\"}");

        String guide = Files.readString(Path.of("../../docs/guide/kafka.md"));
        int from = guide.indexOf("sasl.mechanism=OAUTHBEARER");
        Properties settings = new Properties();
        settings.load(new StringReader(guide.substring(from, guide.indexOf("```", from))));
        settings.replace("sasl.oauthbearer.token.endpoint.url", url + "/token");
        settings.setProperty("security.protocol", "SASL_PLAINTEXT");
        node.clientConfig("")
                .forEach((name, value) -> settings.setProperty(name, value.toString()));
        return Admin.create(settings);
    }

    private static ECKey newKey() throws JOSEException {
        return new ECKeyGenerator(Curve.P_256).keyID("only").generate();
    }

    private void serve(String path, String body) {
        issuer.createContext(
                path,
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(body.getBytes(UTF_8));
                    }
                });
    }
}
