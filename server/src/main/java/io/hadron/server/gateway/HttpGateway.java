package io.hadron.server.gateway;

import java.io.IOException;

/** Serves the paths below {@code /api} and {@code /console}, and {@code /} for browsers. */
public interface HttpGateway extends AutoCloseable {
    /**
     * Answers one request, on a virtual thread of its own. The answer ends when this method
     * returns.
     *
     * @throws IOException if the connection is lost
     */
    void serve(HttpExchange exchange) throws IOException;

    /** Called first when the node stops, while the broker port still serves. */
    @Override
    void close();

    /** Found by {@link java.util.ServiceLoader} at the first request. */
    interface Factory {
        HttpGateway start(GatewayHost host);
    }
}
