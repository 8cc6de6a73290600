package io.hadron.server.network;

import io.hadron.core.model.SecurityMode;
import io.hadron.proto.tls.TlsFileException;
import io.hadron.raft.ControllerConfig.Listen;
import io.hadron.raft.ControllerTls;
import io.hadron.server.config.HostPort;
import io.hadron.server.config.ListenerConfig;
import io.hadron.server.config.ListenerConfig.Protocol;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.nodekey.NodeKey;
import io.hadron.server.nodekey.NodeTls;
import io.hadron.server.tls.ListenerTls;
import io.hadron.server.tls.Offer;
import io.hadron.server.tls.Protection;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.util.AttributeKey;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Opens the ports of this node, and dials the ports of other nodes. No other class of the server
 * makes a socket, so a layer below the protocols, such as TLS, belongs here. A node has one
 * instance. Any thread.
 *
 * <p>If a port cannot be bound, the exception names its setting, and its event loops are shut down.
 */
public final class NodePorts {
    private static final int CLIENT_BACKLOG = 1024;
    private static final int NODE_BACKLOG = 128;
    private static final int BROKER_CONNECT_MS = 3_000;

    private static final AttributeKey<String> LISTENER = AttributeKey.valueOf("hadron.listener");

    private final ServerConfig config;
    private final NodeKey nodeKey;
    private @Nullable ListenerTls tls;

    public NodePorts(ServerConfig config) {
        this.config = config;
        this.nodeKey = new NodeKey(config.cluster().secrets());
    }

    /** The key by which this node and the others know each other. */
    public NodeKey nodeKey() {
        return nodeKey;
    }

    public SecurityMode mode() {
        return config.security().mode();
    }

    /**
     * The mode of the controller's port, and of the node's connections to its own broker port. An
     * open node that demands client certificates is alone, and accepts no plain connection.
     */
    public SecurityMode innerMode() {
        return config.refusesPlain(config.listen().tls()) ? SecurityMode.REQUIRED : mode();
    }

    /**
     * The TLS of the broker and admin ports. The first call reads the certificates; the node closes
     * the result.
     */
    public synchronized ListenerTls tls() throws TlsFileException {
        if (tls == null) {
            tls = ListenerTls.open(config, Map.of(NodeKey.SERVER_NAME, this::offerToNodes));
        }
        return tls;
    }

    private CompletableFuture<Offer> offerToNodes() {
        return nodeKey.load()
                .thenApply(key -> {
                    Offer.PeerCheck pinned =
                            chain -> key.trustManager().checkClientTrusted(chain, "EC");
                    return new Offer(key.server(), Protection.NODE, pinned);
                });
    }

    /** Opens the port for clients. */
    Channel openBroker(SocketSetup setup, ChannelHandler connections) throws IOException {
        InetSocketAddress address = brokerAddress();
        return bind(
                forClients(Protocol.HADRON, setup, connections),
                address,
                address.getHostString(),
                "listen.port");
    }

    /** Opens the port for Kafka's clients. */
    Channel openKafka(SocketSetup setup, ChannelHandler connections) throws IOException {
        String host = config.listen().host();
        return bind(
                forClients(Protocol.KAFKA, setup, connections),
                new InetSocketAddress(host, config.kafka().port()),
                host,
                "kafka.port");
    }

    /** Opens the port of a further listener. */
    Channel openListener(ListenerConfig listener, SocketSetup setup, ChannelHandler connections)
            throws IOException {
        HostPort at = listener.boundAddress(config.listen());
        return bind(
                forClients(listener.protocol(), setup, connections)
                        .childAttr(LISTENER, listener.name()),
                new InetSocketAddress(at.host(), at.port()),
                HostPort.inAddress(at.host()),
                listener.setting("port"));
    }

    /** Returns the name of the listener that accepted a connection. */
    static String listenerOf(Channel connection) {
        return Objects.requireNonNullElse(connection.attr(LISTENER).get(), ListenerConfig.MAIN);
    }

    private static ServerBootstrap forClients(
            Protocol protocol, SocketSetup setup, ChannelHandler connections) {
        // Kafka's producer without acks may end its stream long before the node has read it.
        return server(setup, connections)
                .handler(new AcceptPacer())
                .option(ChannelOption.SO_BACKLOG, CLIENT_BACKLOG)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, protocol == Protocol.KAFKA);
    }

    /** Opens the broker port with blocking sockets, for the time before the node can serve. */
    public ServerSocket openBrokerEarly() throws IOException {
        ServerSocket port = new ServerSocket();
        try {
            port.setReuseAddress(true);
            port.bind(brokerAddress(), NODE_BACKLOG);
            return port;
        } catch (IOException e) {
            port.close();
            throw cannotListen(
                    HostPort.inAddress(config.listen().host()),
                    config.listen().port(),
                    "listen.port",
                    e);
        }
    }

    /** Opens the port for other nodes. It accepts connections once its auto-read is switched on. */
    public Channel openPeer(SocketSetup setup, ChannelHandler connections) throws IOException {
        ServerBootstrap port =
                server(setup, connections)
                        .option(ChannelOption.SO_BACKLOG, NODE_BACKLOG)
                        .option(ChannelOption.AUTO_READ, false);
        String host = config.peer().host();
        return bind(port, new InetSocketAddress(host, config.peer().port()), host, "peer.port");
    }

    /** Opens the HTTP port. */
    public Channel openAdmin(SocketSetup setup, ChannelHandler connections) throws IOException {
        ServerBootstrap port = server(setup, connections);
        String host = config.admin().host();
        return bind(port, new InetSocketAddress(host, config.admin().port()), host, "admin.port");
    }

    /**
     * Describes the cluster controller's port. Ratis opens and dials it with its own copy of Netty.
     */
    public Listen controller() {
        var own = config.controller();
        String advertised =
                own.advertised().isEmpty() || own.port() == 0
                        ? ""
                        : own.addressForPeers(own.port()).toString();
        return new Listen(
                own.host(),
                own.port(),
                advertised,
                new ControllerTls(innerMode(), this::controllerKeys));
    }

    private ControllerTls.Keys controllerKeys() {
        NodeTls tls = nodeKey.await();
        return new ControllerTls.Keys(tls.keyManager(), tls.trustManager());
    }

    /** Connects to the peer port of another node, within {@code peer.timeout}. Does not block. */
    public ChannelFuture dialPeer(
            InetSocketAddress address, SocketSetup setup, ChannelHandler connection) {
        int timeoutMs = (int) config.peer().timeout().toMillis();
        Bootstrap dialer =
                new Bootstrap()
                        .group(setup.loops())
                        .channel(setup.transport().channel())
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMs)
                        .handler(connection);
        setup.eachOption(dialer::option);
        return dialer.connect(address);
    }

    /** Connects to the broker port of another node, at the first address that accepts. Blocks. */
    public Socket dialBroker(HostPort target) throws IOException {
        IOException failure = null;
        for (InetAddress address : InetAddress.getAllByName(target.host())) {
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(address, target.port()), BROKER_CONNECT_MS);
                return socket;
            } catch (IOException e) {
                socket.close();
                failure = failure == null ? e : failure;
            }
        }
        throw failure == null ? new UnknownHostException(target.host()) : failure;
    }

    /** As {@link #dialBroker}, with the node key. The handshake begins with the first write. */
    public Socket dialBrokerAsNode(HostPort target) throws IOException {
        SSLSocketFactory sockets = nodeKey.await().forSockets().getSocketFactory();
        SSLSocket socket =
                (SSLSocket)
                        sockets.createSocket(
                                dialBroker(target), NodeKey.SERVER_NAME, target.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(new String[] {NodeTls.PROTOCOL});
        parameters.setServerNames(List.of(new SNIHostName(NodeKey.SERVER_NAME)));
        socket.setSSLParameters(parameters);
        return socket;
    }

    /**
     * Adds the node key to a connection of {@link #openBrokerEarly}. The handshake begins with the
     * first read.
     *
     * @param consumed the bytes that were read from the connection already
     */
    public Socket acceptNode(Socket accepted, InputStream consumed) throws IOException {
        SSLSocketFactory sockets = nodeKey.await().forSockets().getSocketFactory();
        SSLSocket socket = (SSLSocket) sockets.createSocket(accepted, consumed, true);
        socket.setEnabledProtocols(new String[] {NodeTls.PROTOCOL});
        socket.setNeedClientAuth(true);
        return socket;
    }

    private InetSocketAddress brokerAddress() {
        return new InetSocketAddress(config.listen().host(), config.listen().port());
    }

    private static ServerBootstrap server(SocketSetup setup, ChannelHandler connections) {
        ServerBootstrap port =
                new ServerBootstrap()
                        .group(setup.loops())
                        .channel(setup.transport().serverChannel())
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .childHandler(connections);
        setup.eachOption(port::childOption);
        return port;
    }

    private static Channel bind(
            ServerBootstrap port, InetSocketAddress address, String shownHost, String setting)
            throws IOException {
        ChannelFuture bound = port.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            port.config().group().shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
            throw cannotListen(shownHost, address.getPort(), setting, bound.cause());
        }
        return bound.channel();
    }

    private static IOException cannotListen(
            String host, int port, String setting, Throwable cause) {
        return new IOException(
                "cannot listen on "
                        + host
                        + ":"
                        + port
                        + " ("
                        + setting
                        + "): "
                        + cause.getMessage(),
                cause);
    }
}
