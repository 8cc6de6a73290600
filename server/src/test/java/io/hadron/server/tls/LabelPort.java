package io.hadron.server.tls;

import io.hadron.server.config.ConfigLoader;
import io.hadron.server.network.Transport;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A port that answers each read with its connection's protection, and closes after a "q". */
final class LabelPort implements AutoCloseable {
    static final String PATIENT = "network: {handshakeTimeout: 2m}\n";

    final PortTls tls;
    final UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(true);
    final int port;
    private final EventLoopGroup loop = Transport.best().loops(1, "label-port");

    LabelPort(ServedCertificate certificate) {
        this(new PortTls(ConfigLoader.parse("test", PATIENT), certificate, Map.of(), false));
    }

    LabelPort(PortTls tls) {
        this.tls = tls;
        Channel bound =
                new ServerBootstrap()
                        .group(loop)
                        .channel(
                                Transport.best() == Transport.EPOLL
                                        ? EpollServerSocketChannel.class
                                        : NioServerSocketChannel.class)
                        .childOption(ChannelOption.ALLOCATOR, memory)
                        .childOption(
                                ChannelOption.RECVBUF_ALLOCATOR,
                                new FixedRecvByteBufAllocator(128 << 10))
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        channel.pipeline().addLast(tls.newHandler(), new Label());
                                    }
                                })
                        .bind(InetAddress.getLoopbackAddress(), 0)
                        .syncUninterruptibly()
                        .channel();
        port = ((InetSocketAddress) bound.localAddress()).getPort();
    }

    SSLSocket connect(SSLContext context) throws IOException {
        return TestTls.over(TestTls.plain(port), context, "localhost");
    }

    static String ask(Socket socket) throws IOException {
        socket.getOutputStream().write('?');
        String line =
                new BufferedReader(
                                new InputStreamReader(
                                        socket.getInputStream(), StandardCharsets.US_ASCII))
                        .readLine();
        if (line == null) {
            throw new EOFException();
        }
        return line;
    }

    String ask(SSLContext context) throws IOException {
        try (Socket socket = connect(context)) {
            return ask(socket);
        }
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private static final class Label extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf bytes) {
            ctx.writeAndFlush(
                    ByteBufUtil.writeAscii(
                            ctx.alloc(), "is " + Protection.of(ctx.channel()) + "\n"));
            if (bytes.readByte() == 'q') {
                PortTls.endOutput((DuplexChannel) ctx.channel());
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}
