package io.hadron.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.HostPort;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodePortsTest {
    @ParameterizedTest
    @ValueSource(strings = {"listen", "peer", "admin"})
    void aPortInUseIsNamedByItsSettingAndLeavesNoThreads(String section) throws IOException {
        try (ServerSocket taken = ports("listen", 0).openBrokerEarly()) {
            NodePorts ports = ports(section, taken.getLocalPort());
            var setup = new SocketSetup(Transport.NIO, Transport.NIO.loops(1, "test"), Map.of());
            var handler = new ChannelInboundHandlerAdapter();
            assertThatIOException()
                    .isThrownBy(() -> {
                        switch (section) {
                            case "listen" -> ports.openBroker(setup, handler);
                            case "peer" -> ports.openPeer(setup, handler);
                            default -> ports.openAdmin(setup, handler);
                        }
                    })
                    .withMessageStartingWith(
                            "cannot listen on 127.0.0.1:"
                                    + taken.getLocalPort()
                                    + " ("
                                    + section
                                    + ".port): ");
            assertThat(setup.loops().isShuttingDown()).isTrue();
        }
    }

    @Test
    void aStartingNodeCanBeDialed() throws IOException {
        NodePorts ports = ports("listen", 0);
        try (ServerSocket port = ports.openBrokerEarly();
                Socket dialed = ports.dialBroker(new HostPort("localhost", port.getLocalPort()));
                Socket accepted = port.accept()) {
            assertThat(accepted.getPort()).isEqualTo(dialed.getLocalPort());
            assertThatIOException()
                    .isThrownBy(ports("listen", port.getLocalPort())::openBrokerEarly)
                    .withMessageContaining("(listen.port)");
        }
    }

    private static NodePorts ports(String section, int port) {
        return new NodePorts(ConfigLoader.parse("test", section + ": {port: " + port + "}"));
    }
}
