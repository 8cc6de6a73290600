package io.hadron.raft.controller;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards loopback ports, and can drop all data of the open connections without an error. */
final class ForgetfulFirewall implements AutoCloseable {
    private final Map<Integer, Integer> ports = new ConcurrentHashMap<>();
    private final List<Closeable> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger era = new AtomicInteger();
    private volatile boolean blocked;

    /** Returns the port that is forwarded to the target. */
    int portFor(int target) {
        return ports.computeIfAbsent(target, this::listen);
    }

    /** Drops the data of all connections, also of new ones. */
    void block() {
        blocked = true;
    }

    /** Lets new connections work. The open ones stay silent. */
    void forgetConnections() {
        era.incrementAndGet();
        blocked = false;
    }

    private int listen(int target) {
        try {
            var port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            sockets.add(port);
            Thread.ofVirtual().start(() -> accept(port, target));
            return port.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept(ServerSocket port, int target) {
        while (!port.isClosed()) {
            try {
                Socket front = port.accept();
                sockets.add(front);
                int opened = era.get();
                Socket back = new Socket(InetAddress.getLoopbackAddress(), target);
                sockets.add(back);
                Thread.ofVirtual().start(() -> copy(front, back, opened));
                Thread.ofVirtual().start(() -> copy(back, front, opened));
            } catch (IOException _) {
                // The firewall is closed, or the node is down.
            }
        }
    }

    private void copy(Socket from, Socket to, int opened) {
        byte[] buffer = new byte[8192];
        try (to) {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                if (!blocked && opened == era.get()) {
                    to.getOutputStream().write(buffer, 0, count);
                }
            }
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        for (Closeable socket : sockets) {
            socket.close();
        }
    }
}
