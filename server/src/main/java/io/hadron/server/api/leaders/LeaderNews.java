package io.hadron.server.api.leaders;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.NodeInfo;
import io.hadron.proto.wire.PartitionInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The pushes that bring watchers from one view to the next. The work follows the number of changes.
 * Not thread-safe.
 */
public final class LeaderNews {
    private final LeaderListing before;
    private final LeaderListing now;
    private final Map<ObjectId, List<ControlGroup>> touched = new HashMap<>();
    private final boolean newAddresses;
    private @Nullable List<NodeInfo> nodes;

    public LeaderNews(LeaderListing before, LeaderListing now) {
        this.before = before;
        this.now = now;
        MetadataView.Difference changed = now.view().notIn(before.view());
        changed.controlGroups().forEach(this::touch);
        boolean otherNodes =
                !changed.nodes().isEmpty()
                        || before.view().nodes().size() != now.view().nodes().size();
        if (otherNodes) {
            before.view().nodes().stream()
                    .filter(node ->
                            node.isUp() != now.view().isUp(node.id())
                                    || hasRestarted(node.id(), node.session()))
                    .forEach(node -> touchLedBy(node.id()));
        }
        this.newAddresses = otherNodes && !before.nodes().equals(nodes());
    }

    private boolean hasRestarted(NodeId id, long session) {
        var node = now.view().node(id);
        return node != null && node.session() != session;
    }

    /** The stand-in of a vacant partition depends on all its replicas. */
    private void touchLedBy(NodeId node) {
        now.view().controlGroupsOn(node).stream()
                .filter(group ->
                        group.leader().equals(node) || Dormancy.isVacant(now.view(), group))
                .forEach(this::touch);
    }

    private void touch(ControlGroup group) {
        if (group.kind() == ControlGroupKind.SPC) {
            touched.computeIfAbsent(group.stream(), _ -> new ArrayList<>()).add(group);
        }
    }

    /** The streams whose partitions may have news. */
    public Set<ObjectId> streams() {
        return Collections.unmodifiableSet(touched.keySet());
    }

    /**
     * The push for a stream, or null if there is no news. It lists the nodes only if that list has
     * changed.
     */
    public @Nullable MetadataResponse about(String name) {
        SchemaObject.StreamInfo stream = now.find(name);
        if (stream == null) {
            return push().addUnknown(name).build();
        }
        SchemaObject.StreamInfo was = before.view().stream(stream.id());
        List<PartitionInfo> partitions = partitions(stream.id());
        boolean sameSettings =
                was != null
                        && ((was.spec().equals(stream.spec()) && hasSameHolders(stream))
                                || before.settings(was)
                                        .build()
                                        .equals(now.settings(stream).build()));
        return partitions.isEmpty() && sameSettings && !newAddresses
                ? null
                : push().addStreams(now.settings(stream).addAllPartitions(partitions)).build();
    }

    /** False if a group or a pipeline may have begun or ceased to hold the stream's records. */
    private boolean hasSameHolders(SchemaObject.StreamInfo stream) {
        return stream.spec().retention().time() == null
                || (before.view().schemaVersion() == now.view().schemaVersion()
                        && before.view().featureLevel() == now.view().featureLevel());
    }

    /** The same push for a client that expects all nodes each time. */
    public MetadataResponse withNodes(MetadataResponse push) {
        return newAddresses ? push : push.toBuilder().addAllNodes(nodes()).build();
    }

    private MetadataResponse.Builder push() {
        return MetadataResponse.newBuilder()
                .setVersion(now.view().version())
                .addAllNodes(newAddresses ? nodes() : List.of());
    }

    private List<PartitionInfo> partitions(ObjectId stream) {
        Map<Integer, PartitionInfo> changed = new TreeMap<>();
        for (ControlGroup group : touched.getOrDefault(stream, List.of())) {
            ControlGroup was = before.view().controlGroup(group.id());
            PartitionInfo info = now.partition(group);
            if (was == null || !before.partition(was).equals(info)) {
                changed.put(group.partition(), info);
            }
        }
        return List.copyOf(changed.values());
    }

    private List<NodeInfo> nodes() {
        if (nodes == null) {
            nodes = now.nodes();
        }
        return nodes;
    }
}
