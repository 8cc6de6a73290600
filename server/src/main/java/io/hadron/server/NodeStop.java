package io.hadron.server;

import io.hadron.server.config.ServerConfig;
import io.hadron.server.logging.StandardError;
import io.hadron.server.node.CallOff;
import io.hadron.server.node.HadronNode;
import io.hadron.server.node.NodeStartException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the node cleanly when the process receives a signal, before, during or after the start. The
 * exit code is 0 then.
 */
final class NodeStop {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStop.class);

    private final CallOff callOff = new CallOff();

    /** The node to close; null before the start. Completes with null if the start has failed. */
    private final AtomicReference<@Nullable CompletableFuture<@Nullable HadronNode>> node =
            new AtomicReference<>();

    private volatile boolean armed;
    private volatile Runnable first = () -> {};

    /** Makes signals stop the node cleanly from now on. */
    void arm() {
        armed = true;
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().name("stop").unstarted(this::stop));
    }

    /** Leaves the exit code to the code that ends the process. */
    void disarm() {
        armed = false;
    }

    /** Runs the step at a stop, while the node still serves. */
    void first(Runnable step) {
        first = step;
    }

    private void stop() {
        if (!armed) {
            return;
        }
        LOG.info("the process was told to end; stopping");
        first.run();
        callOff.call();
        CompletableFuture<@Nullable HadronNode> starting = node.get();
        HadronNode started = starting == null ? null : starting.join();
        if (started != null) {
            started.close();
        }
        StandardError.halt(0);
    }

    /**
     * Starts the node.
     *
     * @throws InterruptedException if it was called off
     */
    HadronNode start(ServerConfig config, String version)
            throws NodeStartException, InterruptedException {
        CompletableFuture<@Nullable HadronNode> starting = new CompletableFuture<>();
        node.set(starting);
        HadronNode started = null;
        try {
            started = HadronNode.start(config, version, callOff);
            return started;
        } finally {
            starting.complete(started);
        }
    }
}
