package io.hadron.outbox;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** The HTTP port on which a connector or a worker serves {@code /metrics}. */
public final class MetricsPort implements AutoCloseable {
    private final String host;
    private final HttpServer server;

    public MetricsPort(InetSocketAddress address, Supplier<String> page) throws IOException {
        host = address.getHostString();
        server =
                HttpServer.create(
                        address, 0, "/metrics", exchange -> answer(exchange, 200, page.get()));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    /** Adds a path that answers 200, or 503 with the problem. */
    public void probe(String path, Supplier<Optional<String>> check) {
        server.createContext(
                path,
                exchange -> {
                    Optional<String> problem = check.get();
                    answer(exchange, problem.isEmpty() ? 200 : 503, problem.orElse("ok") + "\n");
                });
    }

    public String url() {
        return "http://"
                + (host.contains(":") ? "[" + host + "]" : host)
                + ":"
                + server.getAddress().getPort()
                + "/metrics";
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            boolean head = exchange.getRequestMethod().equals("HEAD");
            exchange.getResponseHeaders()
                    .set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            exchange.sendResponseHeaders(status, head ? -1 : body.length);
            if (!head) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
