package io.hadron.bench.load;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connections that greet the broker and then only keep alive. They are bare sockets, since
 * thousands of real clients would take the processors from the broker.
 */
public final class IdleConnections implements AutoCloseable {
    /**
     * The behaviour of a client without work.
     *
     * @param heartbeat sent every four seconds; empty if the protocol has none
     */
    public record Script(InetSocketAddress broker, Greeting greeting, ByteBuffer heartbeat) {}

    /** The first exchange on a connection. */
    public interface Greeting {
        /** Returns the socket for heartbeats: the given one, or TLS on top of it. */
        Socket greet(Socket connected) throws IOException;
    }

    private record Line(SocketChannel socket, OutputStream heartbeats) {}

    private static final int GREETING_MS = 30_000;

    /** The connections take turns in slices, so that the heartbeats do not come all at once. */
    private static final int SLICES = 400;

    private static final long SLICE_MS = 10;

    private final Script script;
    private final List<Line> lines = new ArrayList<>();
    private final ByteBuffer ignored = ByteBuffer.allocateDirect(16 << 10);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private int slice;
    private @Nullable IOException failure;

    private IdleConnections(Script script) {
        this.script = script;
    }

    /** Opens the connections, and waits for the broker's answer on each. */
    public static IdleConnections open(Script script, int count) {
        IdleConnections idle = new IdleConnections(script);
        var _ =
                idle.timer.scheduleAtFixedRate(
                        idle::keepAlive, SLICE_MS, SLICE_MS, TimeUnit.MILLISECONDS);
        try {
            for (int i = 0; i < count; i++) {
                idle.connect();
            }
        } catch (IOException e) {
            idle.close();
            throw new UncheckedIOException(
                    "could not open " + count + " connections: " + e.getMessage(), e);
        }
        return idle;
    }

    private void connect() throws IOException {
        SocketChannel socket = SocketChannel.open(script.broker());
        Line line;
        try {
            socket.socket().setSoTimeout(GREETING_MS);
            socket.socket().setTcpNoDelay(true);
            line = new Line(socket, script.greeting().greet(socket.socket()).getOutputStream());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        synchronized (this) {
            lines.add(line);
        }
    }

    private synchronized void keepAlive() {
        try {
            for (int i = slice; i < lines.size(); i += SLICES) {
                drain(lines.get(i).socket());
                lines.get(i).heartbeats().write(script.heartbeat().array());
            }
        } catch (IOException e) {
            failure = e;
        }
        slice = (slice + 1) % SLICES;
    }

    /** Drops the answers without decrypting them. */
    private void drain(SocketChannel socket) throws IOException {
        socket.configureBlocking(false);
        int read;
        do {
            read = socket.read(ignored.clear());
        } while (read > 0);
        socket.configureBlocking(true);
        if (read < 0) {
            throw new IOException("closed by the broker");
        }
    }

    /** Throws if the broker has closed a connection, since the measurement is then worthless. */
    public synchronized void check() {
        try {
            for (Line line : lines) {
                drain(line.socket());
            }
        } catch (IOException e) {
            failure = e;
        }
        if (failure != null) {
            throw new UncheckedIOException(
                    "an idle connection was lost: " + failure.getMessage(), failure);
        }
    }

    @Override
    public void close() {
        timer.close();
        for (Line line : lines) {
            try {
                line.socket().close();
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
