package io.hadron.server.cluster;

import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.NodeMessage;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The control groups that have stopped for good, by node. Each node reports its own to the others.
 * Only for the status that operators see. Any thread.
 */
final class StoppedGroups {
    /** Limit for one message, and for the groups kept of one node. */
    private static final int MAX_GROUPS = 20_000;

    private static final int GROUPS_PER_TICK = 10_000;

    private final NodeId self;
    private final Supplier<Set<Long>> own;
    private final BiConsumer<NodeId, NodeMessage> network;
    private final Map<NodeId, Set<Long>> others = new ConcurrentHashMap<>();

    /** The groups last reported to each connected node. */
    private final Map<NodeId, Set<Long>> told = new HashMap<>();

    private int skipped;

    StoppedGroups(NodeId self, Supplier<Set<Long>> own, BiConsumer<NodeId, NodeMessage> network) {
        this.self = self;
        this.own = own;
        this.network = network;
    }

    /** A new connection: the next tick reports all groups. */
    synchronized void up(NodeId node) {
        others.remove(node);
        told.put(node, Set.of());
    }

    synchronized void down(NodeId node) {
        others.remove(node);
        told.remove(node);
    }

    /**
     * Calls {@link #tick}, but less often in a large cluster, since a tick looks at every group.
     *
     * @param groups number of control groups in the cluster
     */
    synchronized void tickIfDue(int groups) {
        if (++skipped > groups / GROUPS_PER_TICK) {
            skipped = 0;
            tick();
        }
    }

    /** Reports changes to the other nodes. Call about once a second. */
    synchronized void tick() {
        Set<Long> now = own.get();
        told.replaceAll((node, before) -> {
            if (!before.equals(now)) {
                network.accept(node, message(now));
            }
            return now;
        });
    }

    private static NodeMessage message(Collection<Long> groups) {
        var list = io.hadron.proto.wire.peer.StoppedGroups.newBuilder();
        groups.stream().limit(MAX_GROUPS).forEach(list::addGroups);
        return NodeMessage.newBuilder().setStoppedGroups(list).build();
    }

    /** Another node reports its stopped groups. */
    synchronized void heard(NodeId from, io.hadron.proto.wire.peer.StoppedGroups message) {
        if (told.containsKey(from)) {
            Set<Long> groups = new TreeSet<>();
            message.getGroupsList().stream().limit(MAX_GROUPS).forEach(groups::add);
            others.put(from, Set.copyOf(groups));
        }
    }

    /** The ids of the stopped groups, by node. */
    Map<NodeId, Set<Long>> all() {
        Map<NodeId, Set<Long>> all = new HashMap<>(others);
        all.put(self, own.get());
        return all;
    }
}
