package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.server.config.HostPort;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InnerPortsTest {
    @ParameterizedTest
    @CsvSource({
        "0.0.0.0:7401, node-2, localhost:7401, node-2:7401",
        "0.0.0.0:7400, hadron-1.hadron, lb.example:31001, hadron-1.hadron:7400 lb.example:31001",
        "192.0.2.7:7400, 198.51.100.7, 192.0.2.7:7400, 192.0.2.7:7400",
        "127.0.0.1:7400, node-2, proxy:443, node-2:7400 proxy:443",
        "127.0.0.2:7400, 127.0.0.1, 127.0.0.2:7400, 127.0.0.2:7400"
    })
    void theWayOfPeersComesBeforeTheAdvertisedAddress(
            String bound, String peer, String advertised, String expected) {
        assertThat(
                        InnerPorts.candidates(
                                HostPort.parse("bound", bound),
                                peer,
                                HostPort.parse("advertised", advertised)))
                .map(HostPort::toString)
                .containsExactly(expected.split(" ", -1));
    }
}
