package io.hadron.raft.transport;

import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the connections to the controller's port that have sent nothing, because they could use up
 * the file handles of the store. The oldest one is closed. Nodes speak at once, so the limit does
 * not depend on the size of the cluster. Unfinished TLS handshakes take longer, and have a higher
 * limit.
 */
final class SilentConnections extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(SilentConnections.class);
    private static final int MOST = 16;
    private static final int MOST_HANDSHAKES = 64;
    private static final int MOST_LOGGED = 100;

    /**
     * gRPC accepts a custom server channel only with custom threads. One thread is enough for the
     * controller, and spares this class a lock.
     */
    private static final EventLoopGroup LOOP =
            new NioEventLoopGroup(1, new DefaultThreadFactory("crc-port", true));

    private final SequencedSet<Channel> silent = new LinkedHashSet<>();

    private final SequencedSet<Channel> handshakes = new LinkedHashSet<>();
    private final Set<String> logged = new HashSet<>();
    private final @Nullable RatisTls tls;

    private SilentConnections(@Nullable RatisTls tls) {
        this.tls = tls;
    }

    static NettyServerBuilder limit(NettyServerBuilder server, @Nullable RatisTls tls) {
        return server.bossEventLoopGroup(LOOP)
                .workerEventLoopGroup(LOOP)
                .channelFactory(() -> {
                    var port = new NioServerSocketChannel();
                    port.pipeline().addLast(new SilentConnections(tls));
                    return port;
                });
    }

    @Override
    public void channelRead(ChannelHandlerContext port, Object accepted) {
        Channel connection = (Channel) accepted;
        silent.add(connection);

        connection.pipeline().addFirst(new FirstByte(this, tls));
        port.fireChannelRead(connection);
        if (silent.size() > MOST) {
            close(silent.removeFirst());
        }
    }

    /** gRPC cannot say goodbye on a connection whose writes are held, and would delay the stop. */
    @Override
    public void channelInactive(ChannelHandlerContext port) {
        List.copyOf(silent).forEach(SilentConnections::close);
        List.copyOf(handshakes).forEach(SilentConnections::close);
        port.fireChannelInactive();
    }

    void beganHandshake(Channel connection) {
        silent.remove(connection);
        handshakes.add(connection);
        if (handshakes.size() > MOST_HANDSHAKES) {
            close(handshakes.removeFirst());
        }
    }

    void forget(Channel connection) {
        silent.remove(connection);
        handshakes.remove(connection);
    }

    /** Logs each reason once for a host, since a refused node keeps trying. */
    void refuse(Channel connection, String reason) {
        String host =
                connection.remoteAddress() instanceof InetSocketAddress from
                        ? from.getHostString()
                        : "an unknown host";
        if (logged.size() < MOST_LOGGED && logged.add(host + reason)) {
            LOG.warn("the controller's port refuses {}: {}", host, reason);
        }
        close(connection);
    }

    /** Closes in front of gRPC's handler, which would wait for the other side to say goodbye. */
    private static void close(Channel connection) {
        ChannelHandlerContext first = connection.pipeline().firstContext();
        if (first != null) {
            var _ = first.close();
        }
    }
}
