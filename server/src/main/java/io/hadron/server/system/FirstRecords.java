package io.hadron.server.system;

import io.hadron.control.courier.CourierPort;
import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.proto.wire.peer.SystemFlush;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits until all nodes have written their first records, so that the read which creates the system
 * streams does not find them empty. Thread-safe.
 */
final class FirstRecords {
    private static final long PATIENCE_MS = 10_000;

    private final CourierPort peers;
    private final Supplier<CompletableFuture<?>> flush;
    private final Map<NodeId, CompletableFuture<Boolean>> asked = new ConcurrentHashMap<>();
    private @Nullable CompletableFuture<?> all;

    /**
     * @param flush writes the records of this node
     */
    FirstRecords(CourierPort peers, Supplier<CompletableFuture<?>> flush) {
        this.peers = peers;
        this.flush = flush;
    }

    /** Asks the connected nodes, once. Never fails: a silent node only writes later. */
    synchronized CompletableFuture<?> written(List<NodeId> others) {
        if (all == null) {
            List<CompletableFuture<?>> parts = new ArrayList<>(List.of(flush.get()));
            for (NodeId node : others) {
                if (peers.isUp(node)) {
                    parts.add(asked.computeIfAbsent(node, _ -> new CompletableFuture<>()));
                    send(node, false);
                }
            }
            all =
                    CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                            .completeOnTimeout(null, PATIENCE_MS, TimeUnit.MILLISECONDS);
        }
        return all;
    }

    void received(NodeId from, SystemFlush message) {
        CompletableFuture<Boolean> question = asked.get(from);
        if (!message.getDone()) {
            var _ = flush.get().thenRun(() -> send(from, true));
        } else if (question != null) {
            question.complete(true);
        }
    }

    private void send(NodeId to, boolean done) {
        peers.send(
                to,
                NodeMessage.newBuilder()
                        .setSystemFlush(SystemFlush.newBuilder().setDone(done))
                        .build());
    }
}
