package io.hadron.client.fake;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The listening socket of a fake broker. It can be closed and opened again. */
final class FakeSocket {
    private final Function<Socket, FakeSession> sessions;
    private @Nullable ServerSocket server;

    FakeSocket(Function<Socket, FakeSession> sessions) {
        this.sessions = sessions;
    }

    /** Listens on the port, or on a free one if it is 0. Returns the port. */
    int listen(int wanted) {
        try {
            ServerSocket socket = new ServerSocket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), wanted), 50);
            server = socket;
            Thread thread = new Thread(() -> accept(socket), "fake-broker-accept");
            thread.setDaemon(true);
            thread.start();
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void accept(ServerSocket from) {
        try {
            while (true) {
                Socket socket = from.accept();
                socket.setTcpNoDelay(true);
                FakeSession session = sessions.apply(socket);
                if (from.isClosed()) {
                    session.close();
                }
            }
        } catch (IOException e) {
            // The server socket was closed.
        }
    }

    void close() {
        try {
            ServerSocket socket = server;
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
