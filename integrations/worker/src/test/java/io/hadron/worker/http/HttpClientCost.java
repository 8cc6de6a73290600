package io.hadron.worker.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Prints the processor time of a call with {@link Connection} and with the JDK's client, in
 * alternating order. The server is a child process, so its time does not count.
 */
final class HttpClientCost {
    private static final int CALLERS = 16;
    private static final int WARM_ROUNDS = 8;
    private static final int ROUNDS = 10;
    private static final Duration TURN = Duration.ofSeconds(1);
    private static final byte[] BODY = new byte[200];
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private interface Poster {
        int statusOfCall(int caller) throws Exception;
    }

    private record Side(String name, Poster poster) {}

    private HttpClientCost() {}

    public static void main(String[] args) throws Exception {
        if (args.length > 0) {
            serve();
            return;
        }
        Process server =
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/java",
                                "-cp",
                                System.getProperty("java.class.path"),
                                HttpClientCost.class.getName(),
                                "serve")
                        .start();
        try {
            String url = "http://127.0.0.1:" + server.inputReader().readLine() + "/";
            List<Side> sides =
                    List.of(
                            new Side("own", own(Address.of(url, ""))),
                            new Side("jdk", jdk(HttpClient.newBuilder(), url)),
                            new Side(
                                    "jdk-inline",
                                    jdk(HttpClient.newBuilder().executor(Runnable::run), url)));
            for (int round = -WARM_ROUNDS; round < ROUNDS; round++) {
                for (Side side : round % 2 == 0 ? sides : sides.reversed()) {
                    System.out.println((round < 0 ? "warm" : round) + " " + measure(side));
                }
            }
        } finally {
            server.destroy();
        }
    }

    private static Poster own(Address address) throws IOException {
        List<Connection> connections = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            connections.add(Connection.open(address, new InetAddress[] {LOOPBACK}, null));
        }
        return caller -> {
            String head =
                    "POST / HTTP/1.1\r\nUser-Agent: hadron\r\nHost: "
                            + address.authority()
                            + "\r\nIdempotency-Key: "
                            + caller
                            + "\r\nContent-Length: "
                            + BODY.length
                            + "\r\n\r\n";
            return connections
                    .get(caller)
                    .exchange(US_ASCII.encode(head), ByteBuffer.wrap(BODY), 0)
                    .status();
        };
    }

    private static Poster jdk(HttpClient.Builder builder, String url) {
        HttpClient client =
                builder.version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .build();
        URI uri = URI.create(url);
        return caller -> {
            HttpRequest request =
                    HttpRequest.newBuilder(uri)
                            .header("Idempotency-Key", "" + caller)
                            .POST(HttpRequest.BodyPublishers.ofByteArray(BODY))
                            .build();
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        };
    }

    private static String measure(Side side) throws Exception {
        long before = processorNanos();
        long end = System.nanoTime() + TURN.toNanos();
        List<Future<Integer>> counts;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            counts =
                    IntStream.range(0, CALLERS)
                            .mapToObj(caller -> threads.submit(() -> callUntil(end, side, caller)))
                            .toList();
        }
        int calls = 0;
        for (Future<Integer> count : counts) {
            calls += count.get();
        }
        return side.name()
                + " "
                + calls
                + " calls, "
                + (processorNanos() - before) / calls
                + " ns each";
    }

    private static int callUntil(long end, Side side, int caller) throws Exception {
        int calls = 0;
        do {
            if (side.poster().statusOfCall(caller) != 204) {
                throw new IOException("the server has refused a call");
            }
            calls++;
        } while (System.nanoTime() < end);
        return calls;
    }

    private static long processorNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    private static void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.getRequestBody().readAllBytes();
                        exchange.sendResponseHeaders(204, -1);
                    }
                });
        server.start();
        System.out.println(server.getAddress().getPort());
    }
}
