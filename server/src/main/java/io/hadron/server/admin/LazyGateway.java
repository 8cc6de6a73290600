package io.hadron.server.admin;

import io.hadron.proto.ErrorCode;
import io.hadron.server.gateway.GatewayHost;
import io.hadron.server.gateway.HttpGateway;
import java.io.IOException;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the gateway at its first request, so that a node without HTTP clients does not pay for it.
 */
public final class LazyGateway implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LazyGateway.class);
    private static final int PLACES = Integer.MAX_VALUE;
    private static final long LAST_ANSWERS_SECONDS = 3;

    /** Each running request holds a place. */
    private final Semaphore places = new Semaphore(PLACES);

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
        if (gateway == null || !places.tryAcquire()) {
            refusal(exchange.path()).sendTo(exchange);
            return;
        }
        try {
            gateway.serve(exchange);
        } finally {
            places.release();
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
                starter == null
                        ? "this node is starting or stopping"
                        : "the class path of this node lacks hadron-http-gateway",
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
            awaitAnswers();
        }
    }

    /** The answer to an interrupted publish has the receipts of the records that are stored. */
    private void awaitAnswers() {
        try {
            if (!places.tryAcquire(PLACES, LAST_ANSWERS_SECONDS, TimeUnit.SECONDS)) {
                LOG.info(
                        "stopping with {} unanswered HTTP requests",
                        PLACES - places.availablePermits());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
