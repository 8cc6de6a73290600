package io.hadron.kafka.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginTest {
    private final TestCluster node = TestCluster.secured();
    private final String name = TestCluster.unique("login");
    @AutoClose private final RawClient client = node.raw(1, "");

    static void assertServes(RawClient client) {
        MetadataResponseData answer = client.call(new MetadataRequestData(), 9);
        assertThat(answer.brokers()).hasSize(1);
    }

    private void assertRefused(SaslAuthenticateResponse answer, String cause) {
        assertThat(answer.error()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
        assertThat(answer.errorMessage()).contains(cause);
        assertThat(client.isClosedByNode()).isTrue();
    }

    private short handshake(String mechanism, int version) {
        return client.<SaslHandshakeResponseData>call(
                        new SaslHandshakeRequestData().setMechanism(mechanism), version)
                .errorCode();
    }

    private void sendBare(String token) {
        byte[] message = ("\0u\0" + token).getBytes(UTF_8);
        client.write(
                ByteBuffer.allocate(4 + message.length)
                        .putInt(message.length)
                        .put(message)
                        .array());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "PLAIN; |u|t; t",
                "PLAIN; u|u|t; t",
                "PLAIN; other|u|t;",
                "PLAIN; |u|;",
                "PLAIN; |u|t|x;",
                "PLAIN; t;",
                "OAUTHBEARER; n,,^auth=Bearer t^^; t",
                "OAUTHBEARER; n,a=u,^host=h^auth=bearer t^x=y^^; t",
                "OAUTHBEARER; n,,^auth=Basic t^^;",
                "OAUTHBEARER; n,,^auth=Bearer t;",
                "OAUTHBEARER; ^;"
            })
    void aMessageHasOneTokenOrNone(Mechanism mechanism, String message, @Nullable String token) {
        assertThat(mechanism.tokenIn(message.replace('|', '\0').replace('^', '\1').getBytes(UTF_8)))
                .isEqualTo(token);
    }

    @Test
    void aStrangerGetsNoMetadata() {
        client.send(new MetadataRequestData(), 9);
        assertThat(client.isClosedByNode()).isTrue();
    }

    @Test
    void aRequestBehindAWrongTokenIsNotServed() {
        handshake("PLAIN", 1);
        byte[] login =
                client.frame(
                        new SaslAuthenticateRequestData()
                                .setAuthBytes("\0u\0wrong".getBytes(UTF_8)),
                        2);
        byte[] next = client.frame(new MetadataRequestData(), 9);
        client.write(ByteBuffer.allocate(login.length + next.length).put(login).put(next).array());
        assertRefused(client.receive(), "The password must be a token");
    }

    @Test
    void kerberosIsNotOffered() {
        assertThat(handshake("GSSAPI", 1)).isEqualTo(Errors.UNSUPPORTED_SASL_MECHANISM.code());
        assertThat(client.isClosedByNode()).isTrue();
    }

    @Test
    void aTokenNeedsAHandshake() {
        client.send(new SaslAuthenticateRequestData(), 2);
        assertThat(client.receive().errorCounts()).containsOnlyKeys(Errors.ILLEGAL_SASL_STATE);
        assertThat(client.isClosedByNode()).isTrue();
    }

    @Test
    void theFirstHandshakeSendsItsTokenWithoutAHeader() {
        assertThat(handshake("PLAIN", 0)).isZero();
        sendBare(node.adminToken());
        assertThat(client.readFrame().remaining()).isZero();
        assertServes(client);
    }

    @Test
    void aWrongTokenWithoutAHeaderGetsNoAnswer() {
        handshake("PLAIN", 0);
        sendBare("wrong");
        assertThat(client.isClosedByNode()).isTrue();
    }

    @Test
    void aLoginIsAuditedAndEndsWithItsToken() {
        var answer =
                client.login(
                        "OAUTHBEARER", "n,,\1auth=Bearer " + node.token(name, "viewer") + "\1\1");
        assertThat(answer.sessionLifetimeMs()).isZero();
        assertServes(client);
        node.hadron().admin().access().revokeToken(name);
        assertThat(client.isClosedByNode()).isTrue();
        try (Reader audit = node.hadron().reader("_hadron/audit").open()) {
            TestCluster.until(() -> {
                Message line;
                while ((line = audit.poll(Duration.ofMillis(50))) != null) {
                    String text = String.valueOf(line.valueText());
                    if (text.contains("KAFKA_LOGIN") && text.contains("token:" + name)) {
                        return true;
                    }
                }
                return false;
            });
        }
    }

    @Test
    void aRenewalKeepsTheCaller() {
        Duration life = Duration.ofHours(1);
        String token =
                node.hadron().admin().access().createToken(name, List.of("viewer"), life).secret();
        for (int i = 0; i < 2; i++) {
            assertThat(client.login(token).sessionLifetimeMs()).isBetween(1L, life.toMillis());
            assertServes(client);
        }
        assertRefused(client.login(node.adminToken()), "another caller");
    }

    @Test
    void anExpiredTokenKeepsNoConnection() {
        String token =
                node.hadron()
                        .admin()
                        .access()
                        .createToken(name, List.of("viewer"), Duration.ofSeconds(2))
                        .secret();
        client.login(token);
        assertThat(client.isClosedByNode()).isTrue();
        try (RawClient late = node.raw(1, "")) {
            assertThat(late.login(token).error()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
        }
    }

    @Test
    void anOpenNodeTakesAnyToken() {
        try (RawClient guest = TestCluster.single().raw(1, "anything")) {
            assertServes(guest);
        }
    }

    @Test
    void aWrongBearerGetsAChallengeAndNoSecondAttempt() {
        var challenge = client.login("OAUTHBEARER", "n,,\1auth=Bearer wrong\1\1");
        assertThat(challenge.error()).isEqualTo(Errors.NONE);
        assertThat(challenge.saslAuthBytes())
                .asString(UTF_8)
                .isEqualTo("{\"status\":\"invalid_token\"}");
        assertRefused(reply("n,,\1auth=Bearer " + node.adminToken() + "\1\1"), "unknown");
    }

    @Test
    void aClientThatTakesTheChallengeForSuccessIsNotServed() {
        client.login("OAUTHBEARER", "n,,\1auth=Bearer wrong\1\1");
        client.send(new MetadataRequestData(), 9);
        assertThat(client.isClosedByNode()).isTrue();
    }

    @Test
    void aBearerActsOnlyAsItself() {
        String rest = ",\1auth=Bearer " + node.token(name, "viewer") + "\1\1";
        client.login("OAUTHBEARER", "n,a=admin" + rest);
        assertRefused(reply("\1"), "another caller");
        try (RawClient own = node.raw(1, "")) {
            own.login("OAUTHBEARER", "y,a=" + name + rest);
            assertServes(own);
            assertThat(own.login("OAUTHBEARER", "n,a=admin" + rest).errorMessage())
                    .contains("another caller");
        }
    }

    private SaslAuthenticateResponse reply(String message) {
        client.send(new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(UTF_8)), 2);
        return client.receive();
    }
}
