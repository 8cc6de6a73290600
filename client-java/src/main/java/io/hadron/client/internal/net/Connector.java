package io.hadron.client.internal.net;

import io.hadron.client.ClientOptions;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.NodeAddress;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.HealthCheck;
import io.hadron.proto.wire.Hello;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.resolver.DefaultAddressResolverGroup;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to nodes: TCP first, then TLS if asked for, then the exchange of HELLO and
 * WELCOME.
 */
public final class Connector {
    private static final Duration ATTEMPT = Duration.ofSeconds(5);

    private final Transport transport;
    private final ClientOptions options;
    private final KnownCluster cluster;
    private final Credential credential;
    private final Slowdowns slowdowns;
    private final @Nullable TlsSource tls;
    private final @Nullable Relay relay;
    private final @Nullable HealthWish health;

    public Connector(Transport transport, ClientOptions options, Consumer<String> notices) {
        this(transport, options, notices, null);
    }

    /**
     * @param relay null unless the client runs inside a node
     */
    public Connector(
            Transport transport,
            ClientOptions options,
            Consumer<String> notices,
            @Nullable Relay relay) {
        this.relay = relay;
        this.health = null;
        this.transport = transport;
        this.options = options;
        if (relay != null) {
            this.tls = relay.tls();
        } else {
            this.tls = options.tls() == null ? null : new ClientTls(options.tls());
        }
        this.cluster = new KnownCluster();
        this.slowdowns = new Slowdowns(options.interceptors(), notices);
        this.credential = Credential.of(options, notices);
    }

    private Connector(Connector other, Credential credential, @Nullable HealthWish health) {
        this.health = health;
        this.transport = other.transport;
        this.options = other.options;
        this.tls = other.tls;
        this.relay = other.relay;
        this.cluster = other.cluster;
        this.slowdowns = other.slowdowns;
        this.credential = credential;
    }

    /** Returns a connector to the same cluster that presents a password. */
    public Connector withPassword(String user, String password) {
        return new Connector(this, credential.withPassword(user, password), health);
    }

    /** Returns a connector with the same credential, whose connections have this health check. */
    public Connector withHealthCheck(HealthCheck check, Consumer<String> notices) {
        return new Connector(this, credential, new HealthWish(check, notices));
    }

    /**
     * Returns true for a client inside a node, which shares memory and threads with many others.
     */
    public boolean isRelayed() {
        return relay != null;
    }

    /** Returns null unless the client runs inside a node. */
    public @Nullable InstantSource nodeClock() {
        return relay == null ? null : relay.clock();
    }

    public Slowdowns slowdowns() {
        return slowdowns;
    }

    /** Stops calling the token source. */
    public void close() {
        credential.close();
    }

    /**
     * Opens a connection. The future completes on the given event loop. If a host name has several
     * addresses, they are tried in order.
     */
    public CompletableFuture<Connection> connect(EventLoop loop, NodeAddress address) {
        Relay via = relay;
        if (via != null) {
            return credential.present(
                    loop,
                    hello ->
                            via.routes()
                                    .connect(
                                            loop,
                                            address,
                                            found ->
                                                    dial(
                                                            loop,
                                                            found,
                                                            via.nameIn(cluster.nameIn(hello)))));
        }
        return credential.present(loop, hello -> dial(loop, address, cluster.nameIn(hello)));
    }

    private CompletableFuture<Connection> dial(EventLoop loop, NodeAddress address, Hello hello) {
        return health == null
                ? resolve(loop, address, hello)
                : resolve(loop, address, health.nameIn(hello)).thenApply(health::answered);
    }

    private CompletableFuture<Connection> resolve(
            EventLoop loop, NodeAddress address, Hello hello) {
        CompletableFuture<Connection> result = new CompletableFuture<>();
        DefaultAddressResolverGroup.INSTANCE
                .getResolver(loop)
                .resolveAll(InetSocketAddress.createUnresolved(address.host(), address.port()))
                .addListener((Future<List<InetSocketAddress>> found) -> {
                    if (found.isSuccess()) {
                        connect(loop, address, hello, found.getNow(), result);
                    } else {
                        result.completeExceptionally(unreachable(address, found.cause()));
                    }
                });
        return result;
    }

    private void connect(
            EventLoop loop,
            NodeAddress address,
            Hello hello,
            List<InetSocketAddress> choices,
            CompletableFuture<Connection> result) {

        CompletableFuture<Connection> opened = new CompletableFuture<>();
        FrameHandler handler =
                new FrameHandler(
                        address.toString(),
                        hello,
                        attempt().toMillis(),
                        new FrameHandler.Client(
                                options.maxFrameBytes(), isRelayed(), cluster, slowdowns),
                        opened);
        ChannelFuture connecting =
                new Bootstrap()
                        .group(loop)
                        .channel(transport.channelType())
                        .option(ChannelOption.TCP_NODELAY, true)
                        .option(ChannelOption.SO_KEEPALIVE, true)
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) attempt().toMillis())
                        .option(ChannelOption.ALLOCATOR, SocketBuffers.SHARED)
                        // Netty's default buffer sizes are very slow with large frames on some
                        // kernels.
                        .option(
                                ChannelOption.RECVBUF_ALLOCATOR,
                                new AdaptiveRecvByteBufAllocator(2 << 10, 2 << 10, 256 << 10))
                        .handler(
                                tls == null
                                        ? handler
                                        : new TlsOpening(
                                                tls,
                                                address,
                                                attempt(),
                                                handler,
                                                opened::completeExceptionally))
                        .connect(choices.get(0));
        opened.whenComplete((connection, error) -> {
            if (error == null) {
                result.complete(connection);
            } else if (choices.size() > 1
                    && error instanceof HadronException refusal
                    && TlsFailures.isRefusal(refusal)) {
                connectAfter(
                        refusal, loop, address, hello, choices.subList(1, choices.size()), result);
            } else {
                result.completeExceptionally(error);
            }
        });
        connecting.addListener(done -> {
            Throwable cause = done.cause();
            if (cause != null && choices.size() > 1) {
                connect(loop, address, hello, choices.subList(1, choices.size()), result);
            } else if (cause != null) {
                result.completeExceptionally(unreachable(address, cause));
            }
        });
    }

    /**
     * Other addresses of a name may be nodes with good certificates. If they fail too, the refusal
     * tells the most.
     */
    private void connectAfter(
            HadronException refusal,
            EventLoop loop,
            NodeAddress address,
            Hello hello,
            List<InetSocketAddress> others,
            CompletableFuture<Connection> result) {
        CompletableFuture<Connection> next = new CompletableFuture<>();
        connect(loop, address, hello, others, next);
        next.whenComplete((connection, error) -> {
            if (error == null) {
                result.complete(connection);
            } else {
                result.completeExceptionally(refusal);
            }
        });
    }

    private Duration attempt() {
        return ATTEMPT.compareTo(options.connectTimeout()) < 0 ? ATTEMPT : options.connectTimeout();
    }

    private static HadronException unreachable(NodeAddress address, Throwable cause) {
        String why = cause.getMessage();
        if (cause instanceof java.net.UnknownHostException) {
            why = "unknown host";
        } else if (why != null && why.contains("Connection refused")) {
            why = "connection refused";
        }
        return HadronException.of(
                io.hadron.client.Fault.of(
                                ErrorCode.UNAVAILABLE,
                                Outcome.DEFINITE,
                                "cannot connect to "
                                        + address
                                        + ": "
                                        + (why == null ? cause.toString() : why))
                        .withAdvice("Check that the node runs and that host and port are right."),
                cause);
    }
}
