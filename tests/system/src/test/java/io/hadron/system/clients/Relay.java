package io.hadron.system.clients;

import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A proxy before a node, below the path {@code /hadron}. It notes the calls, and plays faults. */
final class Relay implements AutoCloseable {
    private static final String PREFIX = "/hadron";

    record Reply(int status, String body) {
        /** Closes the connection instead. */
        static final Reply NONE = new Reply(0, "");

        static Reply error(int status, String code, String outcome, String receipts) {
            return new Reply(
                    status,
                    """
                    {"error":{"code":"%s","message":"m","advice":"","outcome":"%s","problems":[]},"receipts":[%s]}
                    """
                            .formatted(code, outcome, receipts));
        }
    }

    /** Answers a request, with or without the node. */
    interface Fault {
        Reply play(Callable<Reply> node) throws Exception;
    }

    /** The request is the target and the body. */
    record Call(String request, Reply reply, long atNanos) {}

    private record Rule(String part, Fault fault) {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Rule> rules = new CopyOnWriteArrayList<>();
    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private final String node;

    Relay(String node) throws IOException {
        this.node = node;
        server =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        PREFIX,
                        this::serve);
        server.setExecutor(threads);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + PREFIX;
    }

    /** Plays a fault for the next request that contains the text. */
    void once(String part, Fault fault) {
        rules.add(new Rule(part, fault));
    }

    /** Loses the answer of the next such request, after the node has served it. */
    void replace(String part, Reply reply) {
        once(
                part,
                node -> {
                    node.call();
                    return reply;
                });
    }

    void freeze(String part) {
        once(part, _ -> new CompletableFuture<Reply>().get());
    }

    List<Call> calls(String part) {
        return calls.stream().filter(call -> call.request.contains(part)).toList();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String target = exchange.getRequestURI().toString().substring(PREFIX.length());
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            String request = target + " " + body;
            Reply reply =
                    unchecked(() -> faultFor(request).play(() -> forward(exchange, target, body)));
            calls.add(new Call(request, reply, System.nanoTime()));
            if (reply.status == 429) {
                exchange.getResponseHeaders().add("Retry-After", "1");
            }
            if (!reply.equals(Reply.NONE)) {
                exchange.sendResponseHeaders(reply.status, 0);
                exchange.getResponseBody().write(reply.body.getBytes(UTF_8));
            }
        }
    }

    private Fault faultFor(String request) {
        for (Rule rule : List.copyOf(rules)) {
            if (request.contains(rule.part) && rules.remove(rule)) {
                return rule.fault;
            }
        }
        return Callable::call;
    }

    private Reply forward(HttpExchange exchange, String target, String body)
            throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(node + target))
                        .method(
                                exchange.getRequestMethod(),
                                HttpRequest.BodyPublishers.ofString(body));
        for (String name : List.of("Authorization", "Content-Type")) {
            exchange.getRequestHeaders()
                    .getOrDefault(name, List.of())
                    .forEach(value -> request.header(name, value));
        }
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new Reply(response.statusCode(), response.body());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        server.stop(0);
        http.shutdownNow();
    }
}
