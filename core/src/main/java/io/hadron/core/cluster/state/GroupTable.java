package io.hadron.core.cluster.state;

import io.hadron.core.cluster.NodeShare;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The control groups with their indexes, as a part of {@link Tables}. The indexes are not stored.
 * The index of nodes holds only ids, so a new term leaves its trees alone.
 */
final class GroupTable {
    private record OnNode(SortedTree<ControlGroupId, ControlGroupId> ids, NodeShare share) {
        static final OnNode NOTHING = new OnNode(SortedTree.empty(), NodeShare.NONE);
    }

    private SortedTree<ControlGroupId, ControlGroup> byId;
    private SortedTree<PartitionKey, ControlGroup> byPartition;
    private SortedTree<ControlGroupId, ControlGroup> unsettled;
    private SortedTree<NodeId, OnNode> byNode = SortedTree.empty();

    GroupTable(GroupTable from) {
        byId = from.byId;
        byPartition = from.byPartition;
        unsettled = from.unsettled;
        byNode = from.byNode;
    }

    /**
     * Builds all indexes at once, which is several times as fast as a {@link #put} for each group.
     */
    GroupTable(List<ControlGroup> groups) {
        byId = SortedTree.of(groups, ControlGroup::id);
        byPartition = SortedTree.of(groups, PartitionKey::of);
        unsettled =
                SortedTree.of(
                        all().stream().filter(GroupTable::isUnsettled).toList(), ControlGroup::id);
        Map<NodeId, List<ControlGroupId>> ids = new LinkedHashMap<>();
        Map<NodeId, NodeShare> shares = new LinkedHashMap<>();
        for (ControlGroup group : all()) {
            for (NodeId node : named(group)) {
                ids.computeIfAbsent(node, _ -> new ArrayList<>()).add(group.id());
                shares.put(node, shares.getOrDefault(node, NodeShare.NONE).plus(1, group, node));
            }
        }
        ids.forEach((node, own) ->
                byNode =
                        byNode.upsert(
                                node,
                                new OnNode(
                                        SortedTree.of(own, id -> id),
                                        shares.getOrDefault(node, NodeShare.NONE))));
    }

    @Nullable ControlGroup get(ControlGroupId id) {
        return byId.get(id);
    }

    @Nullable ControlGroup get(ControlGroupKind kind, ObjectId stream, int partition) {
        return byPartition.get(new PartitionKey(kind, stream, partition));
    }

    Collection<ControlGroup> all() {
        return byId.values();
    }

    Collection<ControlGroup> unsettled() {
        return unsettled.values();
    }

    List<ControlGroup> of(ControlGroupKind kind, ObjectId stream) {
        List<ControlGroup> found = new ArrayList<>();
        for (ControlGroup group : byPartition.valuesFrom(new PartitionKey(kind, stream, 0))) {
            if (group.kind() != kind || !group.stream().equals(stream)) {
                break;
            }
            found.add(group);
        }
        return found;
    }

    List<ControlGroup> on(NodeId node) {
        Collection<ControlGroupId> ids = entry(node).ids().values();
        if (ids.size() == byId.size()) {
            return new ArrayList<>(all());
        }
        List<ControlGroup> found = new ArrayList<>(ids.size());
        ids.forEach(id -> found.add(Objects.requireNonNull(byId.get(id))));
        return found;
    }

    NodeShare share(NodeId node) {
        return entry(node).share();
    }

    List<ControlGroup> notIn(GroupTable other) {
        return byId.valuesNotIn(other.byId);
    }

    void put(ControlGroup group) {
        index(group.id(), byId.get(group.id()), group);
        byId = byId.upsert(group.id(), group);
        byPartition = byPartition.upsert(PartitionKey.of(group), group);
    }

    void remove(ControlGroup group) {
        index(group.id(), byId.get(group.id()), null);
        byId = byId.remove(group.id());
        byPartition = byPartition.remove(PartitionKey.of(group));
    }

    private void index(
            ControlGroupId id, @Nullable ControlGroup before, @Nullable ControlGroup after) {
        unsettled =
                after != null && isUnsettled(after)
                        ? unsettled.upsert(id, after)
                        : unsettled.remove(id);
        List<NodeId> were = before == null ? List.of() : named(before);
        List<NodeId> are = after == null ? List.of() : named(after);
        for (NodeId node : union(were, are)) {
            OnNode known = entry(node);
            NodeShare share = before == null ? known.share() : known.share().plus(-1, before, node);
            share = after == null ? share : share.plus(1, after, node);
            if (!are.contains(node)) {
                set(node, new OnNode(known.ids().remove(id), share));
            } else if (!were.contains(node)) {
                set(node, new OnNode(known.ids().upsert(id, id), share));
            } else if (!share.equals(known.share())) {
                set(node, new OnNode(known.ids(), share));
            }
        }
    }

    private OnNode entry(NodeId node) {
        return Objects.requireNonNullElse(byNode.get(node), OnNode.NOTHING);
    }

    private void set(NodeId node, OnNode entry) {
        byNode = entry.ids().size() == 0 ? byNode.remove(node) : byNode.upsert(node, entry);
    }

    private static boolean isUnsettled(ControlGroup group) {
        return !group.isEstablished() || !group.learners().isEmpty();
    }

    private static List<NodeId> named(ControlGroup group) {
        return union(
                union(group.replicas(), group.establishedReplicas()),
                union(group.learners(), group.leaving()));
    }

    private static List<NodeId> union(List<NodeId> one, List<NodeId> other) {
        if (one.isEmpty()) {
            return other;
        }
        return other.isEmpty() || one.containsAll(other)
                ? one
                : Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    private record PartitionKey(ControlGroupKind kind, ObjectId stream, int partition)
            implements Comparable<PartitionKey> {
        static PartitionKey of(ControlGroup group) {
            return new PartitionKey(group.kind(), group.stream(), group.partition());
        }

        @Override
        public int compareTo(PartitionKey other) {
            if (kind != other.kind) {
                return kind.compareTo(other.kind);
            }
            int byStream = stream.compareTo(other.stream);
            return byStream != 0 ? byStream : Integer.compare(partition, other.partition);
        }
    }
}
