package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.DocumentHeap;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.Spec;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Estimates the heap for replicas without backlogs and tables, in bytes. */
public final class ReplicaCost {
    /** The heap of a node without partitions, under load. */
    private static final long NODE_BYTES = 32L << 20;

    /** The heap for a control group in the metadata, on every node. */
    private static final long KNOWN_BYTES = 600;

    /** The heap for a replica: 4,000 bytes at rest, and room for the garbage collector. */
    private static final long HELD_BYTES = 5_000;

    /** The heap for a consumer group on one replica of a partition, at rest. */
    private static final long GROUP_BYTES = 800;

    /**
     * The heap for a new consumer group on one replica, with room for snapshots and reports of lag.
     */
    private static final long PLANNED_GROUP_BYTES = 2_000;

    /** The heap for the tables of a pipeline on one replica, without instances. */
    private static final long PIPELINE_BYTES = 6_000;

    /** Each replica has its own copy of a reader's document, with graphs and queues. */
    private static final long DOCUMENT_COPIES = 3;

    private final MetadataView view;

    /** By stream: the heap for its groups and pipelines on one replica. */
    private final Map<ObjectId, Long> readerBytes = new TreeMap<>();

    private final Map<NodeId, Long> readersOnNode = new LinkedHashMap<>();

    private ReplicaCost(MetadataView view, boolean planned) {
        this.view = view;
        long groupBytes = planned ? PLANNED_GROUP_BYTES : GROUP_BYTES;
        // The first consumer group is part of the replica's own bytes.
        view.groups()
                .forEach(group ->
                        readerBytes.merge(group.streamId(), 0L, (sum, _) -> sum + groupBytes));
        if (planned) {
            view.groups()
                    .forEach(group ->
                            add(
                                    group.streamId(),
                                    DOCUMENT_COPIES * DocumentHeap.bytes(group.spec())));
            view.pipelines()
                    .forEach(pipeline -> add(pipeline.streamId(), ofPipeline(pipeline.spec())));
        }
        readerBytes.forEach((stream, bytes) -> {
            if (bytes > 0) {
                for (ControlGroup group : view.controlGroupsOf(ControlGroupKind.SCC, stream)) {
                    group.holders().forEach(node -> readersOnNode.merge(node, bytes, Long::sum));
                }
            }
        });
    }

    /** The heap for a pipeline on one replica, which {@link #atRest} leaves out. */
    static long ofPipeline(Spec pipeline) {
        return PIPELINE_BYTES + DOCUMENT_COPIES * DocumentHeap.bytes(pipeline);
    }

    private void add(ObjectId stream, long bytes) {
        readerBytes.merge(stream, bytes, Long::sum);
    }

    /** A node does not start with less, so this estimate is low. */
    public static ReplicaCost atRest(MetadataView view) {
        return new ReplicaCost(view, false);
    }

    public static ReplicaCost planned(MetadataView view) {
        return new ReplicaCost(view, true);
    }

    /** The heap of a node with this many replicas, if the metadata are not at hand. */
    public static long ofReplicas(long count) {
        return NODE_BYTES + (KNOWN_BYTES + HELD_BYTES) * count;
    }

    public long of(NodeId node) {
        return NODE_BYTES
                + KNOWN_BYTES * view.controlGroups().size()
                + HELD_BYTES * view.shareOf(node).held()
                + readersOnNode.getOrDefault(node, 0L);
    }

    /** The heap of a node that each namespace takes. */
    public Map<NamespaceName, Long> byNamespace(NodeId node) {
        Map<NamespaceName, Long> sums = new TreeMap<>();
        for (ControlGroup group : view.controlGroups()) {
            StreamInfo stream = view.stream(group.stream());
            if (stream != null) {
                sums.merge(
                        stream.name().namespace(),
                        KNOWN_BYTES + (group.holders().contains(node) ? of(group) : 0),
                        Long::sum);
            }
        }
        return sums;
    }

    long of(ControlGroup group) {
        return HELD_BYTES
                + (group.kind() == ControlGroupKind.SCC
                        ? readerBytes.getOrDefault(group.stream(), 0L)
                        : 0);
    }
}
