package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The heap that nodes have left for further replicas. A node that does not report its heap counts
 * as large enough.
 */
public final class HeapRoom {
    /** Ends a {@link #shortage}. */
    public static final String ADVICE =
            "Add a node, start nodes with more heap (HADRON_HEAP), or let backlogs finish.";

    private static final long MIB = 1L << 20;

    private final Map<Long, Long> stateBytes;
    private final ReplicaCost cost;
    private final Map<NodeId, Load> loads = new LinkedHashMap<>();

    /** By stream. It counts as state, so a node of the same size can replace a full one. */
    private final Map<ObjectId, Long> pipelineBytes = new TreeMap<>();

    private static final class Load {
        long heap;
        long replicas;
        long state;
        long limit;

        long need() {
            return replicas + state;
        }
    }

    /**
     * @param stateBytes by control group: the heap for its backlogs and tables
     */
    HeapRoom(MetadataView view, Map<Long, Long> stateBytes) {
        this.stateBytes = stateBytes;
        this.cost = ReplicaCost.atRest(view);
        for (NodeInfo node : view.nodes()) {
            Load load = new Load();
            load.heap = node.profile().heapBytes();
            load.replicas = cost.of(node.id());
            if (load.heap > 0) {
                loads.put(node.id(), load);
            }
        }
        for (long id : stateBytes.keySet()) {
            ControlGroup group = id > 0 ? view.controlGroup(new ControlGroupId(id)) : null;
            if (group != null) {
                addToHolders(group, stateOf(group));
            }
        }
        view.pipelines()
                .forEach(pipeline ->
                        pipelineBytes.merge(
                                pipeline.streamId(),
                                ReplicaCost.ofPipeline(pipeline.spec()),
                                Long::sum));
        pipelineBytes.forEach((stream, bytes) ->
                view.controlGroupsOf(ControlGroupKind.SCC, stream)
                        .forEach(group -> addToHolders(group, bytes)));
        Map<Long, Long> limits = new TreeMap<>();
        loads.values().forEach(load -> load.limit = limits.computeIfAbsent(load.heap, this::limit));
    }

    /**
     * Leaders can admit a little more than this estimate allows. A node of the same size must still
     * be able to replace a full one.
     */
    private long limit(long heap) {
        long carried =
                loads.values().stream()
                        .filter(other -> other.heap <= heap)
                        .mapToLong(Load::need)
                        .max()
                        .orElse(0);
        return Math.clamp(carried, heap, heap / 4 * 5);
    }

    private void addToHolders(ControlGroup group, long bytes) {
        group.holders().stream()
                .map(loads::get)
                .filter(Objects::nonNull)
                .forEach(load -> load.state += bytes);
    }

    private void add(Load load, ControlGroup group) {
        load.replicas += cost.of(group);
        load.state += stateOf(group);
        if (group.kind() == ControlGroupKind.SCC) {
            load.state += pipelineBytes.getOrDefault(group.stream(), 0L);
        }
    }

    private long stateOf(ControlGroup group) {
        // The rest is for snapshots and the garbage collector.
        return stateBytes.getOrDefault(group.id().value(), 0L) / 2 * 3;
    }

    private Load loadOf(GroupPair pair) {
        Load load = new Load();
        pair.groups().forEach(group -> add(load, group));
        return load;
    }

    boolean fits(GroupPair pair, NodeId node) {
        Load load = loads.get(node);
        if (load == null || pair.isHeldBy(node)) {
            return true;
        }
        Load more = loadOf(pair);
        return load.replicas + more.replicas <= load.heap
                && load.need() + more.need() <= load.limit;
    }

    /** Counts a planned replica. A replica that leaves counts until it is gone. */
    void take(GroupPair pair, NodeId node) {
        Load load = loads.get(node);
        if (load != null && !pair.isHeldBy(node)) {
            pair.groups().forEach(group -> add(load, group));
        }
    }

    private long left(NodeId node) {
        Load load = loads.get(node);
        return load == null ? Long.MAX_VALUE : load.limit - load.need();
    }

    /**
     * Describes the replicas that could be made if the nodes had more heap. Returns null if there
     * are none.
     *
     * @param leaving a node that is to be drained, whose partitions alone are looked at; null = all
     *     partitions
     */
    public static @Nullable String shortage(
            MetadataView view, Map<Long, Long> stateBytes, @Nullable NodeId leaving) {
        HeapRoom room = new HeapRoom(view, stateBytes);
        Set<NodeId> staying =
                view.nodes().stream()
                        .filter(node -> !view.isBeingEmptied(node) && !node.id().equals(leaving))
                        .map(NodeInfo::id)
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        List<NodeId> usable =
                view.nodes().stream()
                        .filter(NodeInfo::isUsable)
                        .map(NodeInfo::id)
                        .filter(staying::contains)
                        .toList();
        List<String> names = new ArrayList<>();
        long bytes = 0;
        for (GroupPair pair :
                leaving == null ? lacking(view, staying) : GroupPair.on(view, leaving)) {
            StreamInfo stream = view.stream(pair.stream());
            if (stream != null && (leaving == null || pair.isHeldBy(leaving))) {
                long missing =
                        stream.spec().replicas()
                                - pair.groups().stream()
                                        .flatMap(group -> group.holders().stream())
                                        .distinct()
                                        .filter(staying::contains)
                                        .count();
                if (missing > 0 && !room.place(pair, missing, usable)) {
                    names.add(stream.name() + "/" + pair.data().partition());
                    bytes += room.loadOf(pair).need();
                }
            }
        }
        return names.isEmpty()
                ? null
                : "no node has the heap for a new replica of "
                        + names.getFirst()
                        + (names.size() == 1
                                ? ""
                                : " and " + Plural.of(names.size() - 1L, "more partition"))
                        + ": "
                        + Math.ceilDiv(bytes, MIB)
                        + " MiB are needed";
    }

    /** The partitions whose current set is too small, or has a member that does not stay. */
    private static List<GroupPair> lacking(MetadataView view, Set<NodeId> staying) {
        List<ControlGroup> found = new ArrayList<>();
        for (StreamInfo stream : view.streams()) {
            for (ControlGroup group : view.controlGroupsOf(ControlGroupKind.SPC, stream.id())) {
                if (group.replicas().size() < stream.spec().replicas()
                        || !staying.containsAll(group.replicas())) {
                    found.add(group);
                }
            }
        }
        return GroupPair.containing(view, found);
    }

    /** Plans the replicas for which there are nodes. Returns false if one does not fit. */
    private boolean place(GroupPair pair, long missing, List<NodeId> usable) {
        List<NodeId> free = usable.stream().filter(node -> !pair.isHeldBy(node)).toList();
        List<NodeId> chosen =
                free.stream()
                        .filter(node -> fits(pair, node))
                        .sorted(Comparator.comparingLong(this::left).reversed())
                        .limit(missing)
                        .toList();
        chosen.forEach(node -> take(pair, node));
        return chosen.size() == Math.min(missing, free.size());
    }
}
