package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.placement.Tally.Gain;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses nodes for replicas: in different zones and racks first, then evenly within each stream,
 * then evenly over all streams. Cordoned and draining nodes get no replicas. Earlier choices count,
 * so the partitions of one change set spread evenly.
 *
 * <p>A node that is down gets a replica only if there are too few other nodes. It never gets the
 * leader, and a majority of each set is up. So streams can be created while a node is down, and the
 * node catches up when it returns.
 */
public final class Placement {
    private final MetadataView view;
    private final Domains domains;
    private final LeaderSpread leaders;
    private final Tally replicas = new Tally();
    private final List<NodeInfo> usable = new ArrayList<>();
    private final List<NodeId> targets;

    public Placement(MetadataView view) {
        this.view = view;
        this.domains = new Domains(view::node);
        this.leaders = new LeaderSpread(view);
        for (NodeInfo node : view.nodes()) {
            if (node.isUsable()) {
                usable.add(node);
            }
        }
        this.targets = usable.stream().filter(NodeInfo::isUp).map(NodeInfo::id).toList();
        for (ControlGroup group : view.controlGroups()) {
            if (group.kind() == ControlGroupKind.SPC) {
                group.replicas().forEach(node -> add(group.stream(), node, 1));
            }
        }
    }

    /** The number of nodes that may hold new replicas, up or down. */
    public static int usable(MetadataView view) {
        return (int) view.nodes().stream().filter(NodeInfo::isUsable).count();
    }

    /** Returns the replicas of a new stream whose author has chosen no number: at most three. */
    public static int defaultReplicas(MetadataView view) {
        return Math.clamp(usable(view), 1, 3);
    }

    /** The number of nodes that are up and may hold new replicas. */
    public static int usableNow(MetadataView view) {
        return (int) view.nodes().stream().filter(n -> n.isUsable() && n.isUp()).count();
    }

    /**
     * Chooses a new replica set, the leader first. Returns fewer replicas if there are too few
     * nodes, and none if no node is up.
     */
    public List<NodeId> choose(ObjectId stream, int wish) {
        int count = Math.min(wish, usable.size());
        while (count > 0 && GroupPair.majority(count) > targets.size()) {
            count--;
        }
        List<NodeId> chosen = new ArrayList<>();
        while (chosen.size() < count) {
            Comparator<NodeInfo> order =
                    chosen.isEmpty()
                            ? Comparator.comparing(NodeInfo::state)
                                    .thenComparing(NodeInfo::id, leaders.leastOf(stream))
                            : Comparator.comparing(NodeInfo::state)
                                    .thenComparingInt(n -> domains.crowdingOf(n.id(), chosen));
            chosen.add(
                    usable.stream()
                            .filter(node -> !chosen.contains(node.id()))
                            .min(
                                    order.thenComparing(NodeInfo::id, replicas.leastOf(stream))
                                            .thenComparing(NodeInfo::id))
                            .orElseThrow()
                            .id());
        }
        chosen.forEach(node -> add(stream, node, 1));
        if (!chosen.isEmpty()) {
            leaders.add(stream, chosen.getFirst());
        }
        return List.copyOf(chosen);
    }

    /**
     * The best node to add to a set, among those that are up; null if there is none.
     *
     * @param unwanted nodes that must not be chosen
     * @param preferred nodes that are chosen before all others
     */
    @Nullable NodeId addition(
            ObjectId stream,
            Collection<NodeId> set,
            Collection<NodeId> unwanted,
            Collection<NodeId> preferred) {
        return targets.stream()
                .filter(node -> !set.contains(node) && !unwanted.contains(node))
                .min(
                        Comparator.comparing((NodeId node) -> !preferred.contains(node))
                                .thenComparingInt(node -> domains.crowdingOf(node, set))
                                .thenComparing(replicas.leastOf(stream))
                                .thenComparing(Comparator.naturalOrder()))
                .orElse(null);
    }

    /**
     * The member to remove from a set: one that is down, else the one that shares its zone or rack
     * with most others, else the one with most replicas. The leader only among equals.
     */
    NodeId surplus(ObjectId stream, Collection<NodeId> set, NodeId leader) {
        return set.stream()
                .min(
                        Comparator.comparing(view::isUp)
                                .thenComparingInt(node -> -domains.crowdingOf(node, set))
                                .thenComparing(replicas.leastOf(stream).reversed())
                                .thenComparing(node -> node.equals(leader))
                                .thenComparing(Comparator.reverseOrder()))
                .orElseThrow();
    }

    Domains domains() {
        return domains;
    }

    Gain gain(ObjectId stream, NodeId from, NodeId to) {
        return replicas.gain(stream, from, to);
    }

    void add(ObjectId stream, NodeId node, int count) {
        replicas.add(stream, node, count);
    }

    /** The nodes that are up and may hold new replicas, by id. */
    List<NodeId> targets() {
        return targets;
    }
}
