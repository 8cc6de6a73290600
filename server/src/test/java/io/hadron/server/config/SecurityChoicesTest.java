package io.hadron.server.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node starts only if its operator has chosen who may use it, and each choice takes effect. */
class SecurityChoicesTest {
    private static ServerConfig parse(String settings) {
        String demand = "listen: {tls: {FILES, authorities: a, clients: required}}";
        return ConfigLoader.parse(
                "test",
                "{"
                        + settings.replace("DEMAND", demand)
                                .replace("FILES", "certificate: c, key: k")
                        + "}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    listen: {host: 0.0.0.0}                | listen.port
                    listen: {host: 127.example.org}        | listen.port
                    admin: {host: '::'}                    | admin.port
                    controller: {host: 10.0.0.1}           | controller.port
                    peer: {host: 10.0.0.1}                 | peer.port
                    listeners: [{name: a, host: 10.0.0.1}] | listeners.a.port
                    """)
    void offLoopbackTheModeMustBeWritten(String settings, String port) {
        assertThatThrownBy(() -> parse(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("security.mode", port);
        assertThatCode(() -> parse(settings + ", security: {mode: open}"))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    listen: {host: 0.0.0.0}                | listen.port
                    admin: {host: '::'}                    | admin.port
                    listeners: [{name: a, host: 10.0.0.1}] | listeners.a.port
                    """)
    void offLoopbackTokensTravelUnencryptedOnlyByChoice(String settings, String port) {
        assertThatThrownBy(() -> parse(settings + ", security: {mode: required}"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("listen.tls", "security.allowPlain", port);
        assertThatCode(() -> parse(settings + ", security: {mode: required, allowPlain: true}"))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    security: {maxStale: 1m}                     | security.maxStale has no effect
                    listen: {tls: {FILES, authorities: a}}       | listen.tls.authorities has no effect
                    DEMAND, cluster: {secret: long enough}       | Set security.mode to required
                    DEMAND, admin: {tls: {FILES}}                | admin.tls.clients must be written
                    DEMAND, admin: {tls: {clients: none}}        | admin.tls.clients has no effect
                    DEMAND, security: {allowPlain: true}         | security.allowPlain has no effect
                    admin: {clientIssuer: staff}                 | admin.clientIssuer has no effect
                    DEMAND, listeners: [{name: a, tls: {FILES}}] | listeners.a.tls.clients must be written
                    """)
    void aSettingThatWouldNotHoldIsRefused(String settings, String message) {
        assertThatThrownBy(() -> parse(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    listen: {host: 127.0.1.1}, admin: {enabled: false, host: 0.0.0.0}
                    DEMAND, cluster: {secret: long enough}, security: {mode: mixed}
                    listeners: [{name: a, host: 10.0.0.1, tls: {FILES}}], security: {mode: required}
                    DEMAND, listeners: [{name: a}, {name: b, tls: {FILES, clients: none}}]
                    """)
    void aCompleteChoiceIsAccepted(String settings) {
        assertThatCode(() -> parse(settings)).doesNotThrowAnyException();
    }
}
