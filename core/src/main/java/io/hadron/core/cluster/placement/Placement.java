package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.placement.Shelves.Ranking;
import io.hadron.core.cluster.placement.Tally.Aim;
import io.hadron.core.cluster.placement.Tally.Gain;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
    private final Tally replicas;
    private final List<NodeInfo> usable = new ArrayList<>();
    private final List<NodeId> targets;
    private final Shelves shelves;
    private final Ranking byTotal;
    private @Nullable Rankings latest;

    /** The targets by their replicas and by their leaders of one stream. */
    private record Rankings(ObjectId stream, Ranking replicas, Ranking leaders) {}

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
        this.replicas = Tally.ofReplicas(view);
        this.shelves = new Shelves(targets, domains);
        this.byTotal = shelves.ranking(Comparator.comparingInt(replicas::total));
    }

    private Rankings rankings(ObjectId stream) {
        if (latest == null || !latest.stream().equals(stream)) {
            Comparator<NodeId> least = replicas.leastOf(stream);
            latest =
                    new Rankings(
                            stream,
                            shelves.ranking(least),
                            shelves.ranking(leaders.leastOf(stream).thenComparing(least)));
        }
        return latest;
    }

    /** The number of nodes that may hold new replicas, up or down. */
    public static int usable(MetadataView view) {
        return (int) view.nodes().stream().filter(NodeInfo::isUsable).count();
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
            NodeId up =
                    chosen.isEmpty()
                            ? rankings(stream).leaders().first()
                            : addition(stream, chosen, _ -> true, List.of());
            chosen.add(
                    up != null
                            ? up
                            : best(stream, chosen, usable.stream().map(NodeInfo::id))
                                    .orElseThrow());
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
     * @param allowed the nodes that may be chosen
     * @param preferred targets that are chosen before all others
     */
    @Nullable NodeId addition(
            ObjectId stream,
            Collection<NodeId> set,
            Predicate<NodeId> allowed,
            Collection<NodeId> preferred) {
        NodeId known =
                preferred.isEmpty()
                        ? null
                        : best(stream, set, preferred.stream().filter(allowed)).orElse(null);
        return known != null
                ? known
                : rankings(stream)
                        .replicas()
                        .leastCrowding(
                                domains.sites(set, null),
                                node -> !set.contains(node) && allowed.test(node));
    }

    private Optional<NodeId> best(
            ObjectId stream, Collection<NodeId> set, Stream<NodeId> candidates) {
        return candidates
                .filter(node -> !set.contains(node))
                .min(
                        Comparator.comparingInt((NodeId node) -> domains.crowdingOf(node, set))
                                .thenComparing(replicas.leastOf(stream))
                                .thenComparing(Comparator.naturalOrder()));
    }

    /**
     * The target that serves the aim best in place of a member, and crowds the set no more; null if
     * there is none.
     */
    @Nullable NodeId receiver(
            Aim aim, ObjectId stream, List<NodeId> set, NodeId out, Predicate<NodeId> allowed) {
        int most = replicas.count(aim, stream, out) - Tally.UNEVEN;
        if (most < 0) {
            return null;
        }
        Ranking ranking = aim == Aim.STREAM ? rankings(stream).replicas() : byTotal;
        NodeId least = ranking.first();
        if (least == null || replicas.count(aim, stream, least) > most) {
            return null;
        }
        Domains.Site[] rest = domains.sites(set, out);
        return ranking.within(
                domains.site(out).crowding(rest),
                rest,
                node -> replicas.count(aim, stream, node) <= most,
                node ->
                        !set.contains(node)
                                && replicas.serves(aim, stream, out, node)
                                && allowed.test(node));
    }

    /** Returns true if no node has so many replicas that a target could take one for the totals. */
    boolean hasEvenTotals() {
        NodeId least = byTotal.first();
        return least == null
                || view.nodes().stream()
                        .allMatch(node ->
                                replicas.total(node.id()) - replicas.total(least) < Tally.UNEVEN);
    }

    /**
     * Returns true if a target in place of one member would spread the set better over zones and
     * racks.
     */
    boolean canSpread(List<NodeId> set) {
        if (domains.crowding(set) == 0) {
            return false;
        }
        for (NodeId out : set) {
            Domains.Site[] rest = domains.sites(set, out);
            if (shelves.anyCrowdsLess(domains.site(out).crowding(rest), rest, set)) {
                return true;
            }
        }
        return false;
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
        byTotal.changed(node);
        if (latest != null) {
            latest.replicas().changed(node);
            latest.leaders().changed(node);
        }
    }

    /** See {@link Tally#isChanged}. */
    boolean isChanged() {
        return replicas.isChanged();
    }

    /** See {@link Tally#release}. */
    void release(ObjectId stream) {
        replicas.release(stream);
        leaders.tally().release(stream);
        latest = null;
    }

    /** Returns true if the node is up and may hold new replicas. */
    boolean isTarget(NodeId node) {
        return shelves.contains(node);
    }
}
