package io.hadron.kafka.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.internal.ClientTools;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own code computes the client's side. */
class ScramTest {
    private static final String SHA_256 = "SCRAM-SHA-256";

    private final TestCluster node = TestCluster.secured();
    private final String name = TestCluster.unique("scram");
    private final String token = node.token(name, "viewer");
    private final String first = "n=" + name + ",r=abc";
    @AutoClose private final RawClient client = node.raw(1, "");

    @ParameterizedTest
    @ValueSource(strings = {SHA_256, "SCRAM-SHA-512"})
    void aTokenGivesItsRoles(String mechanism) throws Exception {
        String topic = node.newTopic(1);
        try (Admin viewer = connect(node, mechanism, name, token);
                Admin admin = connect(node, mechanism, "admin", node.adminToken())) {
            assertThat(viewer.listTopics().names().get()).contains(topic);
            assertThatThrownBy(() -> viewer.deleteTopics(List.of(topic)).all().get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }

    @Test
    void aWrongNameOrTokenIsRefusedWithTheSameAdviceInEveryMode() {
        assertRefused(node, name, "wrong");
        assertRefused(node, "admin", token);
        assertRefused(node, "nobody", token);
        assertRefused(TestCluster.single(), "nobody", token);
    }

    @Test
    void aRevocationEndsTheConnectionAndFurtherLogins() throws Exception {
        assertThat(send(client, answer(challenge(client), "")).error()).isEqualTo(Errors.NONE);
        LoginTest.assertServes(client);
        node.hadron().admin().access().revokeToken(name);
        assertThat(client.isClosedByNode()).isTrue();
        assertRefused(node, name, token);
    }

    @Test
    @Tag("slow")
    void aRestoredTokenWorksAfterARestart() throws Exception {
        try (TestCluster restored = TestCluster.start(1, "security.mode=required")) {
            var target = ClientTools.of(restored.hadron().admin()).credentials();
            ClientTools.of(node.hadron().admin())
                    .credentials()
                    .export(
                            false,
                            page ->
                                    target.installs(page)
                                            .forEach(install -> {
                                                var _ = install.get();
                                            }));
            restored.restart(1);
            try (Admin admin = connect(restored, SHA_256, name, token)) {
                assertThat(admin.describeCluster().nodes().get()).hasSize(1);
            }
        }
    }

    @Test
    void aProofServesOnlyItsOwnConnection() throws Exception {
        String recorded = answer(challenge(client), "");
        try (RawClient other = node.raw(1, "")) {
            challenge(other);
            assertThat(send(other, recorded).error()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
        }
    }

    @Test
    void aClientThatSkipsItsProofIsNotServed() {
        challenge(client);
        client.send(new MetadataRequestData(), 9);
        assertThat(client.isClosedByNode()).isTrue();
    }

    @Test
    void anOldClientSendsNoHeadersAndRepeatsItsNonce() throws Exception {
        client.call(new SaslHandshakeRequestData().setMechanism(SHA_256), 0);
        assertThat(sendBare(answer(sendBare("n,," + first), "abc"))).startsWith("v=");
        LoginTest.assertServes(client);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n,,n=,r=x", "p=tls-unique,,n=u,r=x", "n,,m=more,n=u,r=x"})
    void aMalformedMessageIsNamed(String message) {
        assertThat(client.login(SHA_256, message).errorMessage()).contains("malformed");
    }

    private String challenge(RawClient from) {
        return new String(from.login(SHA_256, "n,," + first).saslAuthBytes(), UTF_8);
    }

    private String answer(String challenge, String beforeNonce) throws Exception {
        var scram = new ScramFormatter(ScramMechanism.SCRAM_SHA_256);
        var server = new ServerFirstMessage(challenge.getBytes(UTF_8));
        byte[] key =
                scram.clientKey(scram.saltedPassword(token, server.salt(), server.iterations()));
        String last = "c=biws,r=" + beforeNonce + server.nonce();
        byte[] signature =
                scram.hmac(
                        scram.storedKey(key),
                        String.join(",", first, challenge, last).getBytes(UTF_8));
        return last
                + ",p="
                + Base64.getEncoder().encodeToString(ScramFormatter.xor(key, signature));
    }

    private static SaslAuthenticateResponse send(RawClient from, String message) {
        from.send(new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(UTF_8)), 2);
        return from.receive();
    }

    private String sendBare(String message) {
        byte[] bytes = message.getBytes(UTF_8);
        client.write(ByteBuffer.allocate(4 + bytes.length).putInt(bytes.length).put(bytes).array());
        return UTF_8.decode(client.readFrame()).toString();
    }

    private static void assertRefused(TestCluster at, String user, String password) {
        try (Admin admin = connect(at, SHA_256, user, password)) {
            assertThatThrownBy(() -> admin.listTopics().names().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class)
                    .hasMessageContaining("the name of a token as the user");
        }
    }

    private static Admin connect(TestCluster at, String mechanism, String user, String password) {
        Map<String, Object> settings = new HashMap<>(at.clientConfig(""));
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", mechanism);
        settings.put(
                "sasl.jaas.config",
                "%s required username=\"%s\" password=\"%s\";"
                        .formatted(ScramLoginModule.class.getName(), user, password));
        return Admin.create(settings);
    }
}
