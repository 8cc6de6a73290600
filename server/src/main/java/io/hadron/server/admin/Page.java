package io.hadron.server.admin;

import io.hadron.server.gateway.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An answer of the port itself. */
record Page(int status, String type, String body) {
    static Page text(int status, String body) {
        return new Page(status, "text/plain; charset=utf-8", body);
    }

    /** A refusal: JSON below {@code /api/}, and text elsewhere. The texts must need no escaping. */
    static Page refusal(String path, int status, String code, String message, String advice) {
        if (!path.startsWith("/api/")) {
            return text(status, message + "\n" + advice + "\n");
        }
        String outcome = status == 500 ? "UNKNOWN" : "DEFINITE";
        return new Page(
                status,
                "application/json",
                """
                {"error":{"code":"%s","message":"%s","advice":"%s","outcome":"%s","problems":[]}}
                """
                        .formatted(code, message, advice, outcome));
    }

    List<Map.Entry<String, String>> headers() {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        headers.add(Map.entry("content-type", type));
        headers.add(Map.entry("X-Content-Type-Options", "nosniff"));
        headers.add(Map.entry("cache-control", "no-store"));
        switch (status) {
            case 401 -> headers.add(Map.entry("www-authenticate", "Bearer realm=\"hadron\""));
            case 405 -> headers.add(Map.entry("allow", "GET, HEAD"));
            case 429 -> headers.add(Map.entry("retry-after", "1"));
            default -> {}
        }
        return headers;
    }

    byte[] bytes() {
        return body.getBytes(StandardCharsets.UTF_8);
    }

    void sendTo(HttpExchange exchange) throws IOException {
        exchange.respond(status, headers(), bytes());
    }
}
