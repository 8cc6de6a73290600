package io.hadron.server.peer;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.Payload;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.proto.wire.peer.PeerIdentity;
import io.hadron.server.config.HostPort;
import io.hadron.server.config.PeerConfig;
import io.hadron.server.metrics.PeerFigures;
import io.hadron.server.network.NodePorts;
import io.hadron.server.network.PooledBuffers;
import io.hadron.server.network.SocketSetup;
import io.hadron.server.network.Transport;
import io.hadron.server.tls.OpenHandshakes;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The network between nodes, on Netty. The port is bound first, since the node's registration names
 * it. Connections begin with {@link #begin}, when the node's session is known.
 */
public final class NettyPeerNetwork implements PeerNetwork, PeerLink.Dialing, PeerConnection.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(NettyPeerNetwork.class);
    private static final int RECEIVE_BYTES = 256 << 10;
    private static final WriteBufferWaterMark WATER_MARK =
            new WriteBufferWaterMark(1 << 20, 4 << 20);
    private static final long CLOSE_WAIT_MS = 1000;
    private static final int MAX_NOTED = 1000;

    /** Limit for connections before the end of their handshake, since each holds a file handle. */
    private static final int MOST_STRANGERS = 16;

    /**
     * Time limit for a node that does not take bytes, in timeouts. Large messages for it may be in
     * front.
     */
    private static final int PATIENCE_TIMEOUTS = 5;

    private final PeerConfig config;
    private final ClusterSecret secret;
    private final PeerTls tls;
    private final PooledBuffers buffers;
    private final UnaryOperator<BufferPool> arrivals;
    private final PeerEvents events;
    private final SocketSetup setup;
    private final EventLoopGroup group;
    private final EventLoop loop;
    private final PeerDialer dialer;
    private final Map<NodeId, PeerLink> links = new ConcurrentHashMap<>();
    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private final Set<String> noted = new HashSet<>();
    private volatile Map<NodeId, PeerPlace> members = Map.of();
    private final OpenHandshakes<PeerConnection> strangers =
            new OpenHandshakes<>(() -> members.size() + MOST_STRANGERS);
    private @Nullable Channel listening;
    private volatile @Nullable PeerContext context;
    private volatile boolean closed;

    private NettyPeerNetwork(
            NodePorts ports,
            PeerConfig config,
            ClusterSecret secret,
            PooledBuffers buffers,
            UnaryOperator<BufferPool> arrivals,
            PeerEvents events) {
        this.config = config;
        this.secret = secret;
        this.tls = new PeerTls(ports.nodeKey(), ports.mode());
        this.buffers = buffers;
        this.arrivals = arrivals;
        this.events = events;
        Transport transport = Transport.best();
        this.group = transport.loops(1, "hadron-peer");
        this.loop = group.next();
        this.setup = SocketSetup.forBatches(transport, group, buffers, RECEIVE_BYTES, WATER_MARK);
        this.dialer = new PeerDialer(loop, this::onLoop, ports, setup, this::initializer);
    }

    /**
     * Binds the port. Accepts no connections yet.
     *
     * @param arrivals limits the part of the pool for received messages
     * @throws IOException if the port cannot be bound
     */
    public static NettyPeerNetwork bind(
            NodePorts ports,
            PeerConfig config,
            ClusterSecret secret,
            PooledBuffers buffers,
            UnaryOperator<BufferPool> arrivals,
            PeerEvents events)
            throws IOException {
        NettyPeerNetwork network =
                new NettyPeerNetwork(ports, config, secret, buffers, arrivals, events);
        network.listening = ports.openPeer(network.setup, network.initializer(null));
        return network;
    }

    /** Begins to accept and make connections, with the given identity. */
    public void begin(PeerSelf self) {
        context =
                new PeerContext(config, secret, tls, self, arrivals.apply(buffers), () -> members);
        Channel server = listening;
        if (server != null) {
            server.config().setAutoRead(true);
        }
        LOG.info("listening for nodes on port {}", port());
        onLoop(this::relink);
    }

    @Override
    public void update(Collection<PeerPlace> nodes) {
        Map<NodeId, PeerPlace> now = new HashMap<>();
        nodes.forEach(place -> now.put(place.node(), place));
        members = Map.copyOf(now);
        onLoop(this::relink);
    }

    /**
     * Runs a task on the event loop. Drops it after the stop, when changes of the metadata may
     * still arrive.
     */
    private void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            if (!closed) {
                throw e;
            }
        }
    }

    private void relink() {
        PeerContext started = context;
        if (started == null || closed) {
            return;
        }
        Map<NodeId, PeerPlace> wanted = new TreeMap<>(members);
        wanted.remove(started.self().node());
        for (PeerLink link : List.copyOf(links.values())) {
            if (!wanted.containsKey(link.node())) {
                links.remove(link.node());
                link.drop();
            }
        }
        wanted.forEach((node, place) -> {
            PeerLink link = links.get(node);
            if (link == null) {
                PeerLink fresh = new PeerLink(this, started, place);
                links.put(node, fresh);
                fresh.start();
            } else {
                link.move(place);
            }
        });
    }

    // ------------------------------------------------------------------ sending

    @Override
    public void send(NodeId to, long group, PeerMessage message, List<Payload> batches) {
        PeerConnection connection = connection(to);
        if (connection == null) {
            batches.forEach(Payload::release);
        } else {
            connection.outbox().add(group, message, batches);
        }
    }

    @Override
    public void hold(NodeId to, long group, PeerMessage message, List<Payload> batches) {
        PeerConnection connection = connection(to);
        if (connection == null) {
            batches.forEach(Payload::release);
        } else {
            connection.outbox().hold(group, message, batches);
        }
    }

    @Override
    public void release(NodeId to) {
        PeerConnection connection = connection(to);
        if (connection != null) {
            connection.outbox().release();
        }
    }

    private @Nullable PeerConnection connection(NodeId peer) {
        PeerLink link = links.get(peer);
        return link == null ? null : link.connection();
    }

    @Override
    public void flush() {
        for (PeerLink link : links.values()) {
            PeerConnection connection = link.connection();
            if (connection != null) {
                connection.outbox().flush();
            }
        }
    }

    @Override
    public void send(NodeId to, NodeMessage message) {
        PeerConnection connection = connection(to);
        if (connection != null) {
            connection.outbox().add(message);
        }
    }

    @Override
    public boolean isUp(NodeId peer) {
        PeerLink link = links.get(peer);
        return link != null && link.connection() != null;
    }

    @Override
    public long patienceMs() {
        return PATIENCE_TIMEOUTS * config.timeout().toMillis();
    }

    @Override
    public long waitingBytes(NodeId peer) {
        PeerConnection connection = connection(peer);
        return connection == null ? 0 : connection.outbox().queuedBytes();
    }

    @Override
    public boolean hasRoom(NodeId peer) {
        PeerConnection connection = connection(peer);
        return connection == null || connection.outbox().hasRoom();
    }

    @Override
    public Map<NodeId, PeerState> states() {
        Map<NodeId, PeerState> states = new TreeMap<>();
        links.forEach((node, link) -> states.put(node, link.state()));
        return states;
    }

    /** The connections with other nodes, for metrics. Any thread. */
    public List<PeerFigures> figures() {
        return links.values().stream().map(PeerLink::figures).toList();
    }

    // ------------------------------------------------------------------ connections

    private ChannelInitializer<Channel> initializer(@Nullable NodeId dialed) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                PeerContext started = context;
                if (started == null || closed) {
                    channel.close();
                    return;
                }

                open.add(channel);
                channel.closeFuture().addListener(gone -> open.remove(channel));
                tls.prepare(channel, dialed != null);
                var connection =
                        new PeerConnection(channel, started, NettyPeerNetwork.this, dialed);
                channel.pipeline().addLast(connection);
                if (dialed == null) {
                    makeRoomFor(connection);
                    channel.closeFuture()
                            .addListener(gone -> strangers.end(connection.host(), connection));
                }
            }
        };
    }

    private void makeRoomFor(PeerConnection connection) {
        PeerConnection loser = strangers.begin(connection.host(), connection, System.nanoTime());
        if (loser != null) {
            loser.close(
                    PeerConnection.End.CLOSED,
                    "there are more unidentified connections than the nodes of the cluster need");
        }
    }

    @Override
    public void connect(PeerLink link, HostPort address, boolean knock) {
        dialer.connect(link, address, knock);
    }

    @Override
    public void known(PeerConnection connection, PeerIdentity other) {
        strangers.end(connection.host(), connection);
        PeerLink link = links.get(new NodeId(other.getNode()));
        if (link == null || closed) {
            connection.close(PeerConnection.End.CLOSED, "the node is not a member any more");
        } else {
            link.connected(connection, other.getSession());
        }
    }

    @Override
    public void ended(
            PeerConnection connection, @Nullable NodeId other, PeerConnection.End end, String why) {
        NodeId node = other == null ? connection.dialed() : other;
        PeerLink link = node == null ? null : links.get(node);
        if (link == null) {
            note(why);
        } else if (other == null) {
            link.failed(null, why);
        } else {
            link.disconnected(connection, end, why);
        }
    }

    /** Logs a reason only once in a row, since a refused node keeps trying. */
    private void note(String why) {
        if (!why.isEmpty() && noted.size() < MAX_NOTED && noted.add(why)) {
            LOG.warn("a connection was not accepted: {}", why);
        }
    }

    @Override
    public void received(NodeId from, long group, PeerMessage message, @Nullable Payload bytes)
            throws FrameException {
        events.received(from, group, message, bytes);
    }

    @Override
    public void received(NodeId from, NodeMessage message) {
        events.received(from, message);
    }

    @Override
    public EventLoop loop() {
        return loop;
    }

    @Override
    public PeerEvents events() {
        return events;
    }

    @Override
    public int port() {
        Channel server = listening;
        if (server == null) {
            throw new IllegalStateException("not listening");
        }
        return ((InetSocketAddress) server.localAddress()).getPort();
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (listening != null) {
            listening.close().awaitUninterruptibly();
        }
        links.keySet().forEach(this::release);
        loop.submit(() -> links.values().forEach(PeerLink::drop)).awaitUninterruptibly();
        open.forEach(channel -> channel.close().awaitUninterruptibly(CLOSE_WAIT_MS));
        group.shutdownGracefully(0, CLOSE_WAIT_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }
}
