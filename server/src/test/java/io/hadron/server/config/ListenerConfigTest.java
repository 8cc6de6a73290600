package io.hadron.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenerConfigTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {port: 1}                                    | listeners[].name must be
                    {name: Out}                                  | listeners[].name must be
                    {name: a}, {name: a}                         | two listeners have the name a
                    {name: a, prot: 1}                           | did you mean listeners[].port
                    {name: a, protocol: http}                    | none of hadron, kafka
                    {name: a, protocol: kafka}                   | needs kafka.enabled
                    {name: a, port: 70000}                       | listeners[].port must be between
                    {name: a, port: 7400}                        | listeners.a.port and listen.port must differ
                    {name: a, port: 7480}                        | and admin.port must differ
                    {name: a, port: 7490}                        | and controller.port must differ
                    {name: a, port: 7491, host: '::'}            | and peer.port must differ
                    {name: a, port: 1}, {name: b, port: 1}       | listeners.b.port and listeners.a.port must differ
                    {name: a, host: 0.0.0.0}                     | listeners.a.advertisedHost must name this machine
                    {name: a, advertisedHost: 'a b'}             | must be a host name
                    {name: a, advertisedPort: 1}                 | needs listeners[].port
                    {name: a, port: 1, advertisedPort: 7400}     | advertises 127.0.0.1:7400, as the broker port does
                    {name: a, tls: {key: k}}                     | must be set together
                    """)
    void badListenersAreRefusedWithTheirLine(String entries, String message) {
        assertThatThrownBy(
                        () -> ConfigLoader.parse("file", "log: {}\nlisteners: [" + entries + "]"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("file:2", message);
    }

    @Test
    void theNumberOfListenersIsLimited() {
        String nine = IntStream.range(0, 9).mapToObj(i -> "{name: n" + i + "}").toList().toString();
        assertThatThrownBy(() -> ConfigLoader.parse("file", "listeners: " + nine))
                .hasMessageContaining("at most 8");
    }

    @Test
    void aVariableHoldsTheListAndHostsHaveDefaults() {
        ServerConfig config =
                ConfigLoader.fromEnvironment(
                        Map.of(
                                "HADRON_LISTEN_ADVERTISED_HOST",
                                "main",
                                "HADRON_SECURITY_MODE",
                                "open",
                                "HADRON_LISTENERS",
                                "[{name: a, port: 1}, {name: b, host: 10.0.0.1, port: 7400}, {name: c, port: 2, advertisedHost: '::2', advertisedPort: 3}]"));

        assertThat(config.listeners())
                .map(one -> one.addressForClients(config.listen(), one.port()).toString())
                .containsExactly("main:1", "10.0.0.1:7400", "[::2]:3");
        assertThat(SecurityWarning.of(config))
                .singleElement()
                .extracting(SecurityWarning::text)
                .asString()
                .contains("can use listeners.b.port without");
    }
}
