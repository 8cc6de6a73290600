package io.hadron.server.nodekey;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The key by which the nodes of a cluster know each other. It is made at its first use, since the
 * libraries behind it are slow to load. Any thread.
 */
public final class NodeKey {

    /** The server name for which the broker port presents the node key. */
    public static final String SERVER_NAME = "hadron-node";

    private final List<String> secrets;
    private @Nullable CompletableFuture<NodeTls> made;

    /**
     * @param secrets this node's secret, then the others that it accepts. Without a secret the key
     *     is random, and only this process can use it
     */
    public NodeKey(List<String> secrets) {
        this.secrets = List.copyOf(secrets);
    }

    /** Makes the key on another thread, once. Does not block. */
    public synchronized CompletableFuture<NodeTls> load() {
        if (made == null) {
            made =
                    CompletableFuture.supplyAsync(
                            () -> NodeTls.of(secrets),
                            task -> Thread.ofPlatform().name("node-key").daemon().start(task));
        }
        return made.copy();
    }

    /** Waits for the key. Not for event loops. */
    public NodeTls await() {
        return load().join();
    }
}
