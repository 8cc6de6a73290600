package io.hadron.raft.transport;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;

/**
 * Limits the connections to the controller's port that have sent nothing, because they could use up
 * the file handles of the store. The oldest one is closed. Nodes speak at once, so the limit does
 * not depend on the size of the cluster.
 */
final class SilentConnections extends ChannelInboundHandlerAdapter {
    private static final int MOST = 16;

    /**
     * gRPC accepts a custom server channel only with custom threads. One thread is enough for the
     * controller, and spares this class a lock.
     */
    private static final EventLoopGroup LOOP =
            new NioEventLoopGroup(1, new DefaultThreadFactory("crc-port", true));

    private final SequencedSet<Channel> silent = new LinkedHashSet<>();

    private SilentConnections() {}

    static NettyServerBuilder limit(NettyServerBuilder server) {
        return server.bossEventLoopGroup(LOOP)
                .workerEventLoopGroup(LOOP)
                .channelFactory(() -> {
                    var port = new NioServerSocketChannel();
                    port.pipeline().addLast(new SilentConnections());
                    return port;
                });
    }

    @Override
    public void channelRead(ChannelHandlerContext port, Object accepted) {
        Channel connection = (Channel) accepted;
        silent.add(connection);
        connection.pipeline().addFirst(new FirstBytes());
        port.fireChannelRead(connection);
        if (silent.size() > MOST) {
            // Closed in front of gRPC's handler, which would wait for the other side to say
            // goodbye.
            var _ = silent.removeFirst().pipeline().firstContext().close();
        }
    }

    private final class FirstBytes extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext connection, Object bytes) {
            connection.pipeline().remove(this);
            connection.fireChannelRead(bytes);
        }

        /** Also called when the connection is closed. */
        @Override
        public void handlerRemoved(ChannelHandlerContext connection) {
            silent.remove(connection.channel());
        }
    }
}
