package io.hadron.server.network;

import io.hadron.control.share.Shares;
import io.hadron.proto.wire.Failure;
import io.hadron.server.config.NetworkConfig;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.session.RequestHandler;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state that all connections of a node share. */
public final class NetworkContext {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkContext.class);

    /** A refused client tries again and again, and must not fill the log. */
    private static final long WARNING_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Teams may have one open request or channel for this many bytes of heap. */
    private static final int HEAP_PER_CALL = 2 << 10;

    private final ServerConfig config;
    private final NodeGreeting greeting;
    private final RequestHandler handler;
    private final NetworkEvents events;
    private final Limits limits;
    private final InboundBudget budget;
    private final Shares seats;
    private final Shares calls = new Shares(Runtime.getRuntime().maxMemory() / HEAP_PER_CALL);
    private final Shares headers = new Shares(HeaderHeap.limit(Runtime.getRuntime().maxMemory()));
    private final Set<ClientSocket> kafkaSockets = ConcurrentHashMap.newKeySet();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final Set<Connection> awake = ConcurrentHashMap.newKeySet();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong sessions = new AtomicLong();
    private final AtomicLong nextWarning = new AtomicLong(System.nanoTime());
    private final ConnectionLimit limit;
    private volatile @Nullable Failure recentTrouble;

    public NetworkContext(
            ServerConfig config,
            NodeGreeting greeting,
            RequestHandler handler,
            NetworkEvents events) {
        this(config, greeting, handler, events, ConnectionLimit.of(config.limits()));
    }

    public NetworkContext(
            ServerConfig config,
            NodeGreeting greeting,
            RequestHandler handler,
            NetworkEvents events,
            ConnectionLimit limit) {
        this.limit = limit;
        this.seats = new Shares(limit.connections());
        this.config = config;
        this.greeting = greeting;
        this.handler = handler;
        this.events = events;
        this.limits = Limits.of(config.limits());
        this.budget = new InboundBudget(config.limits().inbound().bytes());
    }

    NodeGreeting greeting() {
        return greeting;
    }

    NetworkConfig network() {
        return config.network();
    }

    RequestHandler handler() {
        return handler;
    }

    NetworkEvents events() {
        return events;
    }

    Limits limits() {
        return limits;
    }

    InboundBudget budget() {
        return budget;
    }

    Shares seats() {
        return seats;
    }

    Shares calls() {
        return calls;
    }

    /** The heap for decoded headers, in bytes. */
    Shares headers() {
        return headers;
    }

    Set<ClientSocket> kafkaSockets() {
        return kafkaSockets;
    }

    /** Closes connections that do not read, if the last eighth of direct memory is in use. */
    void shedUnread(PooledBuffers buffers) {
        long direct = config.limits().directMemory().bytes();
        // The first figure is the cheap one.
        if (buffers.heldBytes() > direct / 8 * 7 && buffers.usedBytes() > direct / 8 * 7) {
            UnreadOutput.shed(
                    Stream.concat(
                                    connections.stream().map(Connection::backlog),
                                    kafkaSockets.stream().map(ClientSocket::backlog))
                            .toList(),
                    direct / 4);
        }
    }

    long nextSession() {
        return sessions.incrementAndGet();
    }

    ConnectionLimit limit() {
        return limit;
    }

    /** Registers a connection. Returns the number of connections above the limit. */
    int register(Connection connection) {
        connections.add(connection);
        return enter();
    }

    /** Counts a connection of any port. Returns the number of connections above the limit. */
    int enter() {
        return Math.max(0, count.incrementAndGet() - limit.connections());
    }

    /** Tells the operator that a client's address or team has used up its connections. */
    void warnOfFullShare(String refusal) {
        long now = System.nanoTime();
        long due = nextWarning.get();
        if (now - due >= 0 && nextWarning.compareAndSet(due, now + WARNING_PAUSE_NANOS)) {
            LOG.warn(
                    "the node shares {} connections, and refuses a client: {} (the limit comes from {})",
                    limit.connections(),
                    refusal,
                    limit.reason());
        }
    }

    void leave() {
        count.decrementAndGet();
    }

    void unregister(Connection connection) {
        awake.remove(connection);
        if (connections.remove(connection)) {
            leave();
        }
    }

    List<Connection> connections() {
        return List.copyOf(connections);
    }

    void resting(Connection connection, boolean rests) {
        if (rests) {
            awake.remove(connection);
        } else {
            awake.add(connection);
        }
    }

    /** Tells waiting clients why they wait. */
    void tellWhy() {
        Failure trouble = handler.trouble();
        recentTrouble = trouble;
        awake.forEach(connection -> connection.tellWhy(trouble));
    }

    /** Returns the node's trouble at the last {@link #tellWhy}. */
    @Nullable Failure recentTrouble() {
        return recentTrouble;
    }

    int connectionCount() {
        return count.get();
    }

    String httpAdvice() {
        if (!config.admin().enabled()) {
            return "The admin HTTP port is switched off on this node.";
        }
        return config.admin().port() == 0
                ? "HTTP (health, metrics) is served on the admin port; see the node's log."
                : "HTTP (health, metrics) is served on admin port " + config.admin().port() + ".";
    }
}
