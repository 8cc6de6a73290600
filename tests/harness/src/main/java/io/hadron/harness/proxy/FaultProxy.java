package io.hadron.harness.proxy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP proxy for one port of one node. {@link Links} contains the faults to inject, and {@link
 * SocketOwners} tells which node has opened a connection.
 */
public final class FaultProxy implements AutoCloseable {
    private static final int BACKLOG = 100;

    private final int node;
    private final LinkKind kind;
    private final int target;
    private final Links links;
    private final SocketOwners owners;
    private final ServerSocket listener;
    private final Set<ProxiedConnection> connections = ConcurrentHashMap.newKeySet();

    /**
     * Starts to listen on a free loopback port.
     *
     * @param node index of the node behind the proxy
     * @param target port of the node
     */
    public FaultProxy(int node, LinkKind kind, int target, Links links, SocketOwners owners) {
        this.node = node;
        this.kind = kind;
        this.target = target;
        this.links = links;
        this.owners = owners;
        try {
            listener = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().name("proxy-" + kind + "-" + node).start(this::accept);
    }

    /** Returns the proxy's port. */
    public int port() {
        return listener.getLocalPort();
    }

    /** Resets all connections that another node has opened through this proxy. */
    public void reset(int other) {
        for (ProxiedConnection connection : connections) {
            if (connection.source() == other) {
                links.hit();
                connection.reset();
            }
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket dialed = listener.accept();
                // Reading /proc blocks the carrier of a virtual thread. Many new connections would
                // then stop the traffic of all open ones.
                Thread.ofPlatform().daemon(true).name("proxy-open").start(() -> open(dialed));
            }
        } catch (IOException _) {
            // the proxy was closed
        }
    }

    private void open(Socket dialed) {
        int source = owners.owner(dialed.getPort(), port());
        Way way = new Way(source, node, kind);
        Socket behind = new Socket();
        try {
            if (links.isRefused(way)) {
                links.hit();
                throw new IOException("refused by the test");
            }
            links.awaitOpen(way); // a blocked link also delays new connections
            behind.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target), 5_000);
            dialed.setTcpNoDelay(true);
            behind.setTcpNoDelay(true);
            var connection = new ProxiedConnection(way, links, dialed, behind);
            connections.add(connection);
            connection.start(() -> connections.remove(connection));
        } catch (IOException e) {
            ProxiedConnection.abort(dialed);
            ProxiedConnection.abort(behind);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops listening and resets all open connections. */
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        connections.forEach(ProxiedConnection::reset);
    }
}
