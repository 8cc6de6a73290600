package io.hadron.server.api;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.PartitionInfo;
import io.hadron.proto.wire.StreamInfo;
import io.hadron.server.config.HostPort;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers with the nodes, and with the leaders of streams. */
final class ClusterAnswers {
    private final Supplier<MetadataView> metadata;
    private final FreshMetadata fresh;
    private final int maxRecordBytes;

    ClusterAnswers(Supplier<MetadataView> metadata, FreshMetadata fresh, int maxRecordBytes) {
        this.metadata = metadata;
        this.fresh = fresh;
        this.maxRecordBytes = maxRecordBytes;
    }

    /**
     * Answers from this node's metadata. Asks the cluster controller first if a stream seems
     * unknown, or if the request says so.
     *
     * @param listed chooses the streams for a request that names none
     */
    MetadataResponse sureMetadata(MetadataRequest request, Predicate<SchemaObject> listed)
            throws RequestFailure, InterruptedException {
        MetadataResponse known = metadata(metadata.get(), request, listed);
        return known.getUnknownCount() == 0 && !request.getFresh()
                ? known
                : metadata(fresh.fresh(), request, listed);
    }

    MetadataView current() {
        return metadata.get();
    }

    MetadataResponse metadata(
            MetadataView view, MetadataRequest request, Predicate<SchemaObject> listed) {
        MetadataResponse.Builder response =
                MetadataResponse.newBuilder().setVersion(view.version());
        for (NodeInfo node : view.nodes()) {
            HostPort at = HostPort.parse("the address of a node", node.address());
            response.addNodes(
                    io.hadron.proto.wire.NodeInfo.newBuilder()
                            .setId(node.id().toString())
                            .setHost(at.host())
                            .setPort(at.port()));
        }
        if (request.getStreamsCount() == 0) {
            view.streams().stream()
                    .filter(stream ->
                            !SystemStreams.contains(stream.name())
                                    && !stream.name().name().isOwned())
                    .filter(stream ->
                            !request.getConsumed()
                                    || !view.controlGroupsOf(ControlGroupKind.SCC, stream.id())
                                            .isEmpty())
                    .filter(listed)
                    .forEach(stream -> response.addStreams(stream(view, stream)));
        }
        for (String name : request.getStreamsList()) {
            SchemaObject.StreamInfo stream = find(view, name);
            if (stream == null) {
                response.addUnknown(name);
            } else {
                response.addStreams(stream(view, stream));
            }
        }
        return response.build();
    }

    private static SchemaObject.@Nullable StreamInfo find(MetadataView view, String name) {
        try {
            return view.stream(QualifiedName.parse(name));
        } catch (IllegalArgumentException e) {
            return null; // no stream can have an invalid name
        }
    }

    private StreamInfo stream(MetadataView view, SchemaObject.StreamInfo stream) {
        StreamInfo.Builder info =
                StreamInfo.newBuilder()
                        .setNamespace(stream.name().namespace().value())
                        .setName(stream.name().name().value())
                        .setId(stream.id().value())
                        .setMaxRecordBytes(
                                (int)
                                        Math.min(
                                                maxRecordBytes,
                                                stream.spec().maxRecordSize().bytes()));
        Duration kept = stream.spec().retention().time();
        info.setRetentionMs(kept == null ? 0 : kept.toMillis());
        info.setCompacted(stream.spec().retention().compact());
        Dedupe dedupe = stream.spec().dedupe();
        info.setOutTable(dedupe != null)
                .setIntegerIds(dedupe != null && dedupe.ids() == Dedupe.IdKind.INTEGER);
        for (ControlGroup group : view.controlGroupsOf(ControlGroupKind.SPC, stream.id())) {
            info.addPartitions(
                    PartitionInfo.newBuilder()
                            .setIndex(group.partition())
                            .setGroup(group.id().value())
                            .setLeader(leader(view, group))
                            .setTerm(group.term())
                            .setRecovering(!group.isEstablished()));
        }
        return info.build();
    }

    /** The leader, or empty if it is down, so that clients do not connect to it. */
    private static String leader(MetadataView view, ControlGroup group) {
        NodeInfo node = view.node(group.leader());
        return node == null || !node.isUp() ? "" : group.leader().toString();
    }
}
