package io.hadron.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityWarningTest {

    @Test
    void theDefaultsGetNoWarning() {
        assertThat(SecurityWarning.of(ServerConfig.defaults())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{listen: {host: 0.0.0.0}, security: {mode: open}} | open: other machines can use listen.port",
                "{controller: {host: 0.0.0.0}, security: {mode: mixed}} | controller.port",
                "{listen: {host: 0.0.0.0}, security: {mode: required, allowPlain: true}} | listen.tls is not set",
                "cluster: {secret: the first, otherSecret: the second} | cluster.otherSecret"
            })
    void aWeakSettingIsNamed(String settings, String words) {
        assertThat(SecurityWarning.of(ConfigLoader.parse("test", settings)))
                .singleElement()
                .asString()
                .contains(words);
    }
}
