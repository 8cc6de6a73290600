package io.hadron.server.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A registry with one Avro schema, behind a password. */
public final class StubRegistry implements AutoCloseable {
    public static final String USER = "reader";
    public static final String PASSWORD = "open-sesame";

    private static final String ORDER =
            """
            {"type":"record","name":"Order","fields":[{"name":"city","type":"string"},{"name":"amount","type":"int"}]}\
            """;

    final HttpServer server;
    final List<String> asked = new CopyOnWriteArrayList<>();

    public StubRegistry() throws IOException {
        this(HttpServer.create());
    }

    StubRegistry(HttpServer unbound) throws IOException {
        server = unbound;
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    /** Returns an order from Oslo, with an amount below 64. Only the id 1 has a schema. */
    public static byte[] order(int id, int amount) {
        return new byte[] {0, 0, 0, 0, (byte) id, 8, 'O', 's', 'l', 'o', (byte) (2 * amount)};
    }

    public String url() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    public String urlWithPassword() {
        return url().replace("//", "//" + USER + ":" + PASSWORD + "@");
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().toString();
            asked.add(path);
            String expected =
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString((USER + ":" + PASSWORD).getBytes(UTF_8));
            if (!expected.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                exchange.sendResponseHeaders(401, -1);
            } else if (path.equals("/schemas/ids/1")) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(
                                ("{\"schema\":\"" + ORDER.replace("\"", "\\\"") + "\"}")
                                        .getBytes(UTF_8));
            } else {
                exchange.sendResponseHeaders(404, -1);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
