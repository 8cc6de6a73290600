package io.hadron.worker.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A server on loopback that answers with any bytes. An answer that ends with {@link #CLOSE} closes
 * its connection.
 */
final class Receiver implements AutoCloseable {
    static final String CLOSE = "<close>";

    /** Ends an answer after which the server neither reads nor closes. */
    static final String STALL = "<stall>";

    record Request(List<String> head, String body, long nanos) {}

    final List<Request> requests = new CopyOnWriteArrayList<>();
    final AtomicInteger connections = new AtomicInteger();
    volatile Function<Request, String> answers = _ -> answer("200 OK", "");
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    static String answer(String head, String body) {
        return "HTTP/1.1 " + head + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    /** Returns the port. */
    int listen(ServerSocket server) throws IOException {
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 200);
        var _ =
                threads.submit(() -> {
                    try (server) {
                        while (true) {
                            Socket socket = server.accept();
                            connections.incrementAndGet();
                            var _ = threads.submit(() -> serve(socket));
                        }
                    }
                });
        return server.getLocalPort();
    }

    private boolean serve(Socket socket) throws IOException, InterruptedException {
        try (socket) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            for (String answer = ""; !answer.endsWith(CLOSE); ) {
                List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
                if (head.isEmpty()) {
                    break;
                }
                int length =
                        head.stream()
                                .filter(line -> line.startsWith("Content-Length: "))
                                .mapToInt(line -> Integer.parseInt(line.substring(16)))
                                .sum();
                // A large body is answered unread.
                StringBuilder body = new StringBuilder();
                while (length < 1 << 20 && body.length() < length) {
                    body.append((char) in.read());
                }
                Request request = new Request(head, body.toString(), System.nanoTime());
                requests.add(request);
                answer = answers.apply(request);
                socket.getOutputStream()
                        .write(answer.replace(CLOSE, "").replace(STALL, "").getBytes(ISO_8859_1));
                if (answer.endsWith(STALL)) {
                    new CountDownLatch(1).await();
                }
            }
            return true;
        }
    }

    List<Request> of(String body) {
        return requests.stream().filter(request -> request.body().equals(body)).toList();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
