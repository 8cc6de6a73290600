package io.hadron.server.network;

import static io.hadron.fixtures.time.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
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

    @Test
    void aBurstWaitsInTheBacklogWhileAnEventLoopIsBusy() throws Exception {
        var setup = new SocketSetup(Transport.best(), Transport.best().loops(2, "test"), Map.of());
        var admitted = new AtomicInteger();
        var free = new CompletableFuture<Void>();
        List<Socket> burst = new ArrayList<>();
        try {
            Channel port = ports("listen", 0).openBroker(setup, counting(admitted));
            EventLoop other = setup.loops().next();
            assertThat((Object) other).isNotSameAs(port.eventLoop());
            other.execute(free::join);
            for (int i = 0; i < 100; i++) {
                var address = (InetSocketAddress) port.localAddress();
                burst.add(new Socket(address.getAddress(), address.getPort()));
            }

            await().until(() -> !port.config().isAutoRead());
            // The loops take turns, so the busy one holds as many connections as were admitted.
            assertThat(admitted).hasValueLessThan(20);

            free.complete(null);
            await().until(() -> admitted.get() == 100);
        } finally {
            free.complete(null);
            for (Socket socket : burst) {
                socket.close();
            }
            setup.loops().shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    private static ChannelInitializer<Channel> counting(AtomicInteger admitted) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel connection) {
                admitted.incrementAndGet();
            }
        };
    }

    private static NodePorts ports(String section, int port) {
        return new NodePorts(ConfigLoader.parse("test", section + ": {port: " + port + "}"));
    }
}
