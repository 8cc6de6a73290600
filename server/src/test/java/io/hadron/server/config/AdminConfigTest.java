package io.hadron.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class AdminConfigTest {
    private static final String REQUIRED = "\nsecurity: {mode: required}";
    private static final String OPEN = "\nsecurity: {mode: open}";
    private static final String CERTIFICATES =
            "\nlisten: {tls: {certificate: c, key: k, authorities: a, clients: required}}";

    private static ServerConfig config(String yaml) {
        return ConfigLoader.parse("test", yaml);
    }

    @Test
    void aPortForMonitoringGetsTheApiOnlyWithTheGuardsOfTheBrokerPort() {
        assertThat(config("admin: {host: 127.0.0.1}").servesApi()).isTrue();
        assertThat(config("admin: {api: off}").servesApi()).isFalse();
        assertThat(config("admin: {host: 0.0.0.0}" + OPEN).servesApi()).isFalse();
        assertThat(config("admin: {host: 0.0.0.0}\nsecurity: {mode: mixed}").servesApi()).isFalse();
        assertThat(config("admin: {host: 0.0.0.0, api: on}" + OPEN).servesApi()).isTrue();
        assertThat(config("admin: {host: 0.0.0.0}" + REQUIRED + CERTIFICATES).servesApi()).isTrue();
        String ownTls = "admin: {host: 0.0.0.0, tls: {certificate: c, key: k, clients: none}}";
        assertThat(config(ownTls + REQUIRED).servesApi()).isTrue();
        assertThat(config(ownTls + REQUIRED + CERTIFICATES).servesApi()).isFalse();
    }

    @Test
    void checksTheUrlAndHidesTheSecret() {
        assertThat(config("admin: {url: 'https://example.com/hadron/'}").admin().url())
                .isEqualTo("https://example.com/hadron");
        assertThatThrownBy(() -> config("admin: {url: example.com}"))
                .hasMessageContaining("admin.url must look like");
        assertThat(config("admin: {clientSecret: sesame}").toString()).doesNotContain("sesame");
    }
}
