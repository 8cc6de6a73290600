package io.hadron.server.network;

import io.hadron.server.tls.PortTls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The port for Kafka's clients. Shares event loops, memory, TLS and the limit of connections with
 * the broker port, and knows nothing of the protocol. Any thread.
 */
public final class KafkaPort implements AutoCloseable {
    private final Channel listening;
    private volatile @Nullable Function<ClientSocket, ChannelHandler> protocol;

    KafkaPort(NodePorts ports, SocketSetup setup, NetworkContext context, PooledBuffers buffers)
            throws IOException {
        PortTls tls = ports.tls().broker();
        listening =
                ports.openKafka(
                        setup,
                        new ChannelInitializer<DuplexChannel>() {
                            @Override
                            protected void initChannel(DuplexChannel channel) {
                                var serving = protocol;
                                if (serving == null) {
                                    var _ = channel.close();
                                    return;
                                }
                                ClientSocket socket =
                                        new ClientSocket(channel, context, buffers, tls);
                                channel.pipeline().addLast(tls.newHandler(), serving.apply(socket));
                            }
                        });
    }

    /** Until this call the port closes each connection, so that clients try another node. */
    public void serve(Function<ClientSocket, ChannelHandler> connections) {
        protocol = connections;
    }

    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    /** Stops accepting. Open connections stay. */
    @Override
    public void close() {
        protocol = null;
        listening.close().awaitUninterruptibly();
    }
}
