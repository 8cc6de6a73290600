package io.hadron.server.tls;

import io.hadron.proto.tls.Certificates;
import io.hadron.proto.tls.TlsVersions;
import io.hadron.server.config.ServerConfig;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one port accept TLS beside plain connections. The protocol decides whether it serves the
 * plain ones. Any thread.
 */
public final class PortTls {
    private static final Logger LOG = LoggerFactory.getLogger(PortTls.class);
    private static final long LOG_GAP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final AttributeKey<Boolean> NAMES_AUTHORITIES =
            AttributeKey.valueOf(PortTls.class, "namesAuthorities");

    private final @Nullable ServedCertificate certificate;
    private final Map<String, Supplier<CompletableFuture<Offer>>> byServerName;
    private final Duration timeout;
    private final boolean refusesPlain;
    private final OpenHandshakes<Channel> open;
    private final AtomicLong failures;
    private final NamingOffer naming = new NamingOffer();
    private volatile CertificateCallers callers = CertificateCallers.NONE;
    private final RefusedCertificates refused = new RefusedCertificates(() -> callers.version());

    private volatile long loggedNanos = System.nanoTime() - LOG_GAP_NANOS;

    /**
     * Describes a port.
     *
     * @param certificate for all other server names; null = they are refused
     * @param byServerName names with their own TLS; the suppliers must not block
     */
    public PortTls(
            ServerConfig config,
            @Nullable ServedCertificate certificate,
            Map<String, Supplier<CompletableFuture<Offer>>> byServerName,
            boolean refusesPlain) {
        this.certificate = certificate;
        this.byServerName = Map.copyOf(byServerName);
        this.timeout = config.network().handshakeTimeout();
        this.refusesPlain = refusesPlain;
        this.open = new OpenHandshakes<>(() -> OpenHandshakes.LIMIT);
        this.failures = new AtomicLong();
    }

    /**
     * Describes a further listener. Its handshakes count against the limit of the main port, and it
     * does not accept the node key.
     */
    PortTls(PortTls main, @Nullable ServedCertificate certificate, boolean refusesPlain) {
        this.certificate = certificate;
        this.byServerName = Map.of();
        this.timeout = main.timeout;
        this.refusesPlain = refusesPlain;
        this.open = main.open;
        this.failures = main.failures;
    }

    /** Lets client certificates name callers on this port. */
    public void expect(CertificateCallers door) {
        callers = door;
    }

    /**
     * Lets a connection's handshake name the Issuers' authorities, for a client that picks its key
     * by them.
     */
    public static void nameAuthorities(Channel channel) {
        channel.attr(NAMES_AUTHORITIES).set(true);
    }

    /**
     * Makes the next handshake of this client fail, if it shows the same certificate again. That
     * handshake names no authorities, so a client that has held back a foreign certificate shows it
     * then.
     */
    public void refuseAgain(Channel channel, String reason) {
        if (Protection.of(channel) == Protection.TLS && callers.areExpected()) {
            refused.add(channel, reason);
        }
    }

    /** Returns the port's certificate for clients, or null. */
    public @Nullable ServedCertificate certificate() {
        return certificate;
    }

    /** Returns the first handler of an accepted connection. */
    public ChannelDuplexHandler newHandler() {
        return new FirstByte();
    }

    /**
     * Ends the stream to the client, and keeps reading. Without close_notify, TLS clients would
     * report a cut stream. Event loop.
     */
    public static void endOutput(DuplexChannel channel) {
        SslHandler tls =
                Protection.of(channel) == Protection.PLAIN
                        ? null
                        : channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            channel.shutdownOutput();
            return;
        }
        channel.pipeline().get(SocketSide.class).discard();
        tls.closeOutbound().addListener(sent -> channel.shutdownOutput());
    }

    public boolean refusesPlain() {
        return refusesPlain;
    }

    public int openHandshakes() {
        return open.count();
    }

    public long failedHandshakes() {
        return failures.get();
    }

    Duration timeout() {
        return timeout;
    }

    OpenHandshakes<Channel> open() {
        return open;
    }

    /** Returns null if the port has no certificate for the name. */
    @Nullable CompletableFuture<Offer> offer(@Nullable String serverName, Channel channel) {
        var special = serverName == null ? null : byServerName.get(serverName);
        if (special != null) {
            return special.get();
        }
        if (certificate == null) {
            return null;
        }
        if (!callers.areExpected()) {
            return CompletableFuture.completedFuture(certificate.offer());
        }
        if (refused.concerns(channel)) {
            return refused.offer(certificate);
        }
        return channel.hasAttr(NAMES_AUTHORITIES)
                ? naming.get(certificate, callers)
                : CompletableFuture.completedFuture(certificate.offerAsking());
    }

    /** Audits a handshake that has failed over the client's certificate. */
    void refusedCertificate(String address, String reason) {
        callers.refused(
                address,
                "the TLS handshake refused the client's certificate: "
                        + Certificates.shown(reason));
    }

    /** Logs about one failure a second, since strangers can cause them. */
    void failed(String address, String reason) {
        long count = failures.incrementAndGet();
        long now = System.nanoTime();
        if (now - loggedNanos >= LOG_GAP_NANOS) {
            loggedNanos = now;
            LOG.info(
                    "the TLS handshake of {} failed ({} on this port so far): {}",
                    address,
                    count,
                    Certificates.shown(reason));
        }
    }

    /**
     * Leaves the pipeline at the first byte in either direction, so a plain connection pays
     * nothing.
     */
    private final class FirstByte extends ChannelDuplexHandler {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            ChannelPipeline pipeline = ctx.pipeline().remove(this);
            if (bytes.getByte(bytes.readerIndex()) == TlsVersions.HANDSHAKE_RECORD) {
                TlsConnection.begin(PortTls.this, ctx.channel());
            }
            pipeline.fireChannelRead(bytes);
        }

        @Override
        public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
            ctx.pipeline().remove(this);
            ctx.write(message, promise);
        }
    }
}
