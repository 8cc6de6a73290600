package io.hadron.bench.load;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Connections that greet the broker and then only keep alive. They are bare sockets, since
 * thousands of real clients would take the processors from the broker.
 */
public final class IdleConnections implements AutoCloseable {
    /** The behaviour of a client without work. */
    public record Script(InetSocketAddress broker, Greeting greeting) {}

    /** The client's side of a connection. */
    public interface Greeting {
        /** Makes the first exchange. Returns the given socket, or TLS on top of it. */
        Socket greet(Socket connected) throws IOException;

        /** Acts as an idle client until the connection ends. By default, it never sends. */
        default void attend(Socket greeted) throws IOException {
            greeted.setSoTimeout(0);
            greeted.getInputStream().skipNBytes(Long.MAX_VALUE);
        }
    }

    private static final int GREETING_MS = 30_000;

    private final List<Socket> sockets = new ArrayList<>();
    private volatile @Nullable IOException failure;

    private IdleConnections() {}

    /** Opens the connections, and waits for the broker's answer on each. */
    public static IdleConnections open(Script script, int count) {
        IdleConnections idle = new IdleConnections();
        try {
            for (int i = 0; i < count; i++) {
                idle.connect(script);
            }
        } catch (IOException e) {
            idle.close();
            throw new UncheckedIOException(
                    "could not open " + count + " connections: " + e.getMessage(), e);
        }
        return idle;
    }

    private void connect(Script script) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        sockets.add(socket);
        socket.connect(script.broker(), GREETING_MS);
        socket.setSoTimeout(GREETING_MS);
        socket.setTcpNoDelay(true);
        Socket greeted = script.greeting().greet(socket);
        Thread.ofVirtual().name("idle-connection").start(() -> attend(script.greeting(), greeted));
    }

    private void attend(Greeting client, Socket socket) {
        try {
            client.attend(socket);
        } catch (IOException e) {
            failure = e;
        }
    }

    /** Throws if a connection has ended, since the measurement is then worthless. */
    public void check() {
        IOException lost = failure;
        if (lost != null) {
            String why = lost instanceof EOFException ? "closed by the broker" : lost.getMessage();
            throw new UncheckedIOException("an idle connection was lost: " + why, lost);
        }
    }

    @Override
    public void close() {
        for (Socket socket : sockets) {
            try {
                socket.close();
            } catch (IOException e) {
                // The connection is gone either way.
            }
        }
    }

    /** Returns the first address of a list like {@code scheme://host:port,host:port}. */
    public static InetSocketAddress firstAddress(String url) {
        String first = url.replaceFirst("^[\\w+]+://", "").split(",")[0];
        int colon = first.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("idle connections need a URL with a port: " + url);
        }
        return new InetSocketAddress(
                first.substring(0, colon), Integer.parseInt(first.substring(colon + 1)));
    }
}
