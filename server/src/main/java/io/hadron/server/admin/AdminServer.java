package io.hadron.server.admin;

import io.hadron.proto.AccessTokens;
import io.hadron.server.network.NodePorts;
import io.hadron.server.network.SocketSetup;
import io.hadron.server.network.Transport;
import io.hadron.server.tls.PortTls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The admin port. It has its own thread, so that scrapes and data requests do not delay each other.
 */
public final class AdminServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdminServer.class);
    private static final int MAX_CONNECTIONS = 32;
    private static final int MAX_LINE_BYTES = 4096;
    private static final int MAX_HEADER_BYTES = AccessTokens.MAX_BYTES + (2 << 10);
    private static final int MAX_BODY_BYTES = 1024;
    private static final int IDLE_SECONDS = 90;

    private final EventLoopGroup loop;
    private final Channel listening;

    private AdminServer(EventLoopGroup loop, Channel listening) {
        this.loop = loop;
        this.listening = listening;
    }

    /**
     * Opens the port.
     *
     * @param readiness called for each /ready
     * @param metrics called for each /metrics
     * @param evicted called for each connection that is closed to make room for a new one
     * @throws IOException if the port cannot be bound
     */
    public static AdminServer start(
            NodePorts ports,
            Supplier<Readiness> readiness,
            Supplier<String> metrics,
            PageGuard guard,
            Runnable evicted)
            throws IOException {
        PortTls tls = ports.tls().admin();
        EventLoopGroup loop = Transport.NIO.loops(1, "hadron-admin");
        Pipeline connections =
                new Pipeline(new AdminPages(readiness, metrics, guard), evicted, tls);
        return new AdminServer(
                loop, ports.openAdmin(SocketSetup.withDefaults(Transport.NIO, loop), connections));
    }

    /** The bound port. */
    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    @Override
    public void close() {
        listening.close().awaitUninterruptibly();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    /**
     * Sets up connections. At the limit the connection with the oldest request makes room, so that
     * idle connections cannot lock a health check out. On the port's event loop.
     */
    private static final class Pipeline extends ChannelInitializer<Channel> {
        private final AdminPages pages;
        private final Runnable evicted;
        private final PortTls tls;
        private final SequencedSet<Channel> byLastRequest = new LinkedHashSet<>();
        private boolean warned;

        Pipeline(AdminPages pages, Runnable evicted, PortTls tls) {
            this.tls = tls;
            this.pages = pages;
            this.evicted = evicted;
        }

        @Override
        protected void initChannel(Channel channel) {
            warned &= byLastRequest.size() > MAX_CONNECTIONS / 2;
            if (byLastRequest.size() >= MAX_CONNECTIONS) {
                evict(byLastRequest.removeFirst());
            }
            byLastRequest.add(channel);
            channel.closeFuture().addListener(closed -> byLastRequest.remove(channel));
            HttpDecoderConfig limits =
                    new HttpDecoderConfig()
                            .setMaxInitialLineLength(MAX_LINE_BYTES)
                            .setMaxHeaderSize(MAX_HEADER_BYTES);
            channel.pipeline()
                    .addLast(tls.newHandler())
                    .addLast(new ReadTimeoutHandler(IDLE_SECONDS))
                    .addLast(new HttpServerCodec(limits))
                    .addLast(new HttpObjectAggregator(MAX_BODY_BYTES, true));
            if (tls.refusesPlain()) {
                channel.pipeline().addLast(new PlainRefusal());
            }
            channel.pipeline()
                    .addLast(new AdminHandler(pages, () -> byLastRequest.addLast(channel)));
        }

        private void evict(Channel idlest) {
            if (!warned) {
                warned = true;
                LOG.warn(
                        "the admin port has reached its limit of {} connections, and closes the idlest ones, first {}",
                        MAX_CONNECTIONS,
                        idlest.remoteAddress());
            }
            evicted.run();
            idlest.close();
        }
    }
}
