package io.hadron.server.admin;

import io.hadron.proto.ErrorCode;
import io.hadron.server.gateway.GatewayHost;
import io.hadron.server.gateway.HttpGateway;
import java.io.IOException;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts the gateway at its first request, so that a node without HTTP clients does not pay for it.
 */
public final class LazyGateway implements AutoCloseable {
    private final boolean enabled;
    private volatile @Nullable Supplier<Optional<HttpGateway>> starter;
    private volatile @Nullable HttpGateway started;

    public LazyGateway(boolean enabled) {
        this.enabled = enabled;
    }

    /** Admits requests from now on. */
    public void open(GatewayHost host) {
        open(() ->
                ServiceLoader.load(HttpGateway.Factory.class, HttpGateway.class.getClassLoader())
                        .findFirst()
                        .map(factory -> factory.start(host)));
    }

    void open(Supplier<Optional<HttpGateway>> starter) {
        this.starter = starter;
    }

    boolean owns(Exchange exchange) {
        String path = exchange.path();
        return path.startsWith("/api/")
                || path.startsWith("/console/")
                || path.equals("/console")
                || (enabled
                        && path.equals("/")
                        && String.valueOf(exchange.header("Accept")).contains("text/html"));
    }

    void serve(Exchange exchange) throws IOException {
        HttpGateway gateway = started;
        if (gateway == null && enabled) {
            gateway = start();
        }
        if (gateway == null) {
            refusal(exchange.path()).sendTo(exchange);
        } else {
            gateway.serve(exchange);
        }
    }

    private synchronized @Nullable HttpGateway start() {
        if (started == null && starter != null) {
            started = starter.get().orElse(null);
        }
        return started;
    }

    private Page refusal(String path) {
        if (!enabled) {
            return Page.refusal(
                    path,
                    404,
                    "NOT_FOUND",
                    "the HTTP API and the console are off on this node",
                    "Set admin.api to on. Unless security.mode is required, everybody who reaches this port may then do everything.");
        }
        return Page.refusal(
                path,
                503,
                ErrorCode.NOT_READY.name(),
                "this node is starting or stopping, or its class path lacks hadron-http-gateway",
                "Try again, or use another node. The page /ready names what the node waits for.");
    }

    @Override
    public void close() {
        HttpGateway gateway;
        synchronized (this) {
            gateway = started;
            starter = null;
            started = null;
        }
        if (gateway != null) {
            gateway.close();
        }
    }
}
