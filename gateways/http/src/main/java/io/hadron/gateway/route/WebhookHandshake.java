package io.hadron.gateway.route;

import io.hadron.server.gateway.HttpExchange;

/**
 * Senders of CloudEvents ask with OPTIONS whether an address wants events. The answer grants no
 * right and is equal for all streams, so it needs no token.
 */
final class WebhookHandshake {
    private WebhookHandshake() {}

    static boolean isAsked(HttpExchange exchange) {
        return exchange.method().equals("OPTIONS")
                && exchange.header("WebHook-Request-Origin") != null;
    }

    static HttpAnswer<?> consent() {
        return HttpAnswer.shared("text/plain", new byte[0])
                .header("Allow", "GET, HEAD, POST")
                .header("WebHook-Allowed-Origin", "*")
                .header("WebHook-Allowed-Rate", "*");
    }
}
