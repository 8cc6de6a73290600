package io.hadron.bench.compare;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Answers each HTTP request with 204, and notes its time. The JDK's server would use more of the
 * shared processors than the worker.
 */
final class CallCounter implements AutoCloseable {
    private static final byte[] ANSWER = "HTTP/1.1 204 No Content\r\n\r\n".getBytes(US_ASCII);
    private static final String LENGTH = "content-length:";

    private final ServerSocket server = new ServerSocket(0, 1024, InetAddress.getLoopbackAddress());
    private final List<Long> times = new ArrayList<>();

    CallCounter() throws IOException {
        Thread.ofPlatform().daemon().name("bench-calls").start(this::accept);
    }

    String url() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                Thread.ofPlatform().daemon().name("bench-call").start(() -> answer(socket));
            }
        } catch (IOException e) {
            // The measurement has ended.
        }
    }

    private void answer(Socket socket) {
        try (socket;
                BufferedReader in =
                        new BufferedReader(
                                new InputStreamReader(socket.getInputStream(), ISO_8859_1))) {
            long length = 0;
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
                    length = Long.parseLong(line.substring(LENGTH.length()).strip());
                } else if (line.isEmpty() && in.skip(length) == length) {
                    note();
                    socket.getOutputStream().write(ANSWER);
                }
            }
        } catch (IOException e) {
            // The worker has ended.
        }
    }

    private synchronized void note() {
        times.add(System.nanoTime());
    }

    /** Returns the times of the calls since the last take, in nanoseconds. */
    synchronized List<Long> take() {
        List<Long> taken = List.copyOf(times);
        times.clear();
        return taken;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
