package io.hadron.gateway.route;

import io.hadron.operations.Json;
import io.hadron.server.gateway.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;

/** Sends JSON while it is written. A short text leaves as one answer with a length. */
final class JsonSending {
    private static final int PART_BYTES = 24 << 10;

    private final HttpExchange exchange;
    private final int status;
    private final List<Map.Entry<String, String>> headers;
    private boolean begun;
    private boolean complete;

    JsonSending(HttpExchange exchange, HttpAnswer<?> answer) {
        this.exchange = exchange;
        this.status = answer.status();
        this.headers =
                BrowserGuard.protect(answer.header("Content-Type", "application/json").headers());
    }

    void send(Object json) throws IOException {
        OutputStream out = new PartStream(PART_BYTES, this::sendPart);
        Json.write(json, out);
        out.write('\n');
        complete = true;
        out.flush();
    }

    private void sendPart(byte[] part) throws IOException {
        if (complete && !begun) {
            exchange.respond(status, headers, part);
            return;
        }
        if (!begun) {
            begun = true;
            exchange.begin(status, headers);
        }
        if (!exchange.method().equals("HEAD")) {
            exchange.send(part);
        }
    }
}
