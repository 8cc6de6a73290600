package io.hadron.gateway.route;

import io.hadron.gateway.Reply;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.gateway.HttpExchange;
import io.hadron.server.gateway.MemoryBudget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A request without a socket. */
final class FakeExchange implements HttpExchange {
    final MemoryBudget budget = new MemoryBudget(1 << 20);
    private final String[] line;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, List<String>> answerHeaders = new HashMap<>();
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private int status;
    String body = "";
    boolean bodyWasRead;
    boolean open = true;

    FakeExchange(String methodAndTarget) {
        line = methodAndTarget.split(" ", 2);
        headers.put("Host", "localhost:7480");
    }

    FakeExchange with(String header, @Nullable String value) {
        headers.compute(header, (_, _) -> value);
        return this;
    }

    /** Passes the request to a router that knows no token. */
    Reply to(Map<String, String> settings, Route... routes) throws IOException {
        new Router(
                        List.of(routes),
                        _ -> HttpAnswer.bytes("text/html", new byte[0]),
                        ConfigLoader.fromEnvironment(settings),
                        budget,
                        _ -> {
                            throw ApiFailure.unauthorized("no token", "Send one.");
                        })
                .serve(this);
        return reply();
    }

    Reply to(Route... routes) throws IOException {
        return to(Map.of(), routes);
    }

    Reply reply() {
        return new Reply(
                status,
                HttpHeaders.of(answerHeaders, (_, _) -> true),
                sent.toString(StandardCharsets.UTF_8));
    }

    @Override
    public String method() {
        return line[0];
    }

    @Override
    public String target() {
        return line[1];
    }

    @Override
    public @Nullable String header(String name) {
        return headers.get(name);
    }

    @Override
    public List<Map.Entry<String, String>> headers() {
        return List.copyOf(headers.entrySet());
    }

    @Override
    public InetSocketAddress client() {
        return new InetSocketAddress(0);
    }

    @Override
    public boolean isTls() {
        return false;
    }

    @Override
    public byte[] body(int maxBytes) {
        bodyWasRead = true;
        return body.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public boolean tryReserve(long bytes) {
        return budget.tryReserve(bytes);
    }

    @Override
    public void respond(int status, List<Map.Entry<String, String>> headers, byte[] body) {
        begin(status, headers);
        send(body);
    }

    @Override
    public void begin(int status, List<Map.Entry<String, String>> headers) {
        this.status = status;
        headers.forEach(header -> answerHeaders.put(header.getKey(), List.of(header.getValue())));
    }

    @Override
    public void send(byte[] part) {
        sent.writeBytes(part);
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void onClose(Runnable action) {}
}
