package io.hadron.server.cluster;

import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.NodeMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The control groups that have stopped for good, and the full disks, by node. Each node reports its
 * own to the others. Only for the status that operators see. Any thread.
 */
final class StoppedGroups {
    /** Limit for one message, and for the groups kept of one node. */
    private static final int MAX_GROUPS = 20_000;

    private static final int GROUPS_PER_TICK = 10_000;

    /** The troubles of one node. */
    record Report(Set<Long> groups, boolean diskFull, boolean diskLow, int failedCompactions) {}

    private final NodeId self;
    private final Supplier<Report> own;
    private final BiConsumer<NodeId, NodeMessage> network;
    private final Map<NodeId, Report> others = new ConcurrentHashMap<>();

    /** The last report to each connected node. */
    private final Map<NodeId, Report> told = new HashMap<>();

    private int skipped;

    StoppedGroups(NodeId self, Supplier<Report> own, BiConsumer<NodeId, NodeMessage> network) {
        this.self = self;
        this.own = own;
        this.network = network;
    }

    /** A new connection: the next tick reports all groups. */
    synchronized void up(NodeId node) {
        others.remove(node);
        told.put(node, new Report(Set.of(), false, false, 0));
    }

    synchronized void down(NodeId node) {
        others.remove(node);
        told.remove(node);
    }

    /**
     * Calls {@link #tick}, but less often on a large node, since a tick looks at every group.
     *
     * @param groups number of control groups on this node
     */
    synchronized void tickIfDue(int groups) {
        if (++skipped > groups / GROUPS_PER_TICK) {
            skipped = 0;
            tick();
        }
    }

    /** Reports changes to the other nodes. Call about once a second. */
    synchronized void tick() {
        Report now = own.get();
        told.replaceAll((node, before) -> {
            if (!before.equals(now)) {
                network.accept(node, message(now));
            }
            return now;
        });
    }

    private static NodeMessage message(Report report) {
        var list =
                io.hadron.proto.wire.peer.StoppedGroups.newBuilder()
                        .setDiskFull(report.diskFull())
                        .setDiskLow(report.diskLow())
                        .setFailedCompactions(report.failedCompactions());
        report.groups().stream().limit(MAX_GROUPS).forEach(list::addGroups);
        return NodeMessage.newBuilder().setStoppedGroups(list).build();
    }

    /** Another node reports its stopped groups. */
    synchronized void heard(NodeId from, io.hadron.proto.wire.peer.StoppedGroups message) {
        if (told.containsKey(from)) {
            Set<Long> groups = new TreeSet<>();
            message.getGroupsList().stream().limit(MAX_GROUPS).forEach(groups::add);
            others.put(
                    from,
                    new Report(
                            Set.copyOf(groups),
                            message.getDiskFull(),
                            message.getDiskLow(),
                            message.getFailedCompactions()));
        }
    }

    /** The ids of the stopped groups, by node. */
    Map<NodeId, Set<Long>> all() {
        Map<NodeId, Set<Long>> all = new HashMap<>();
        others.forEach((node, report) -> all.put(node, report.groups()));
        all.put(self, own.get().groups());
        return all;
    }

    /** Whether another node has reported a full disk. */
    boolean isFull(NodeId other) {
        Report report = others.get(other);
        return report != null && report.diskFull();
    }

    boolean isLow(NodeId other) {
        Report report = others.get(other);
        return report != null && report.diskLow();
    }

    int failedCompactions(NodeId other) {
        Report report = others.get(other);
        return report == null ? 0 : report.failedCompactions();
    }
}
