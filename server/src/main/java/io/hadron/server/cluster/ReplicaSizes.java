package io.hadron.server.cluster;

import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.proto.wire.peer.StateSizes;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The heap that the state of each control group takes. Each node reports its own to the others, so
 * that replicas move only to nodes with room. Any thread.
 */
final class ReplicaSizes {
    /** Limit for one message. */
    private static final int MAX_GROUPS = 10_000;

    private final Supplier<Map<Long, Long>> own;
    private final BiConsumer<NodeId, NodeMessage> network;
    private final Map<NodeId, Map<Long, Long>> others = new HashMap<>();

    /** The sizes last reported to each node. */
    private final Map<NodeId, Map<Long, Long>> told = new HashMap<>();

    ReplicaSizes(Supplier<Map<Long, Long>> own, BiConsumer<NodeId, NodeMessage> network) {
        this.own = own;
        this.network = network;
    }

    /** A new connection: the next tick reports all sizes. */
    synchronized void up(NodeId node) {
        others.remove(node);
        told.put(node, Map.of());
    }

    synchronized void down(NodeId node) {
        others.remove(node);
        told.remove(node);
    }

    /** Reports changes to the other nodes. Call about once a second. */
    synchronized void tick() {
        Map<Long, Long> now = own.get();
        told.replaceAll((node, before) -> {
            if (!before.equals(now)) {
                network.accept(node, message(now));
            }
            return now;
        });
    }

    private static NodeMessage message(Map<Long, Long> sizes) {
        StateSizes.Builder largest = StateSizes.newBuilder();
        sizes.entrySet().stream()
                .sorted(Map.Entry.<Long, Long>comparingByValue().reversed())
                .limit(MAX_GROUPS)
                .forEach(size -> largest.putBytes(size.getKey(), size.getValue()));
        return NodeMessage.newBuilder().setStateSizes(largest).build();
    }

    synchronized void heard(NodeId from, StateSizes message) {
        if (told.containsKey(from)) {
            others.put(from, message.getBytesMap());
        }
    }

    /** The size of the largest replica of each control group. */
    synchronized Map<Long, Long> all() {
        Map<Long, Long> all = new HashMap<>(own.get());
        others.values()
                .forEach(sizes ->
                        sizes.forEach((group, bytes) -> all.merge(group, bytes, Math::max)));
        return all;
    }
}
