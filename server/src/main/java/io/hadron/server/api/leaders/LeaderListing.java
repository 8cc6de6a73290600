package io.hadron.server.api.leaders;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.wire.NodeInfo;
import io.hadron.proto.wire.PartitionInfo;
import io.hadron.proto.wire.StreamInfo;
import io.hadron.server.config.HostPort;
import io.hadron.server.config.ListenerConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Nodes and streams of one view, as messages for clients.
 *
 * @param maxRecordBytes the limit of this node
 * @param listener the listener by which the clients came
 */
public record LeaderListing(MetadataView view, int maxRecordBytes, String listener) {
    /**
     * Leaves out a node that lacks the listener. Its other addresses may lead nowhere, or to
     * another program.
     */
    public List<NodeInfo> nodes() {
        List<NodeInfo> nodes = new ArrayList<>();
        for (var node : view.nodes()) {
            HostPort at =
                    listener.equals(ListenerConfig.MAIN)
                            ? HostPort.parse("the address of a node", node.address())
                            : HostPort.inProperty(
                                    node.properties()
                                            .get(
                                                    ListenerConfig.Protocol.HADRON.property(
                                                            listener)));
            if (at != null) {
                nodes.add(
                        NodeInfo.newBuilder()
                                .setId(node.id().toString())
                                .setHost(at.host())
                                .setPort(at.port())
                                .build());
            }
        }
        return nodes;
    }

    public SchemaObject.@Nullable StreamInfo find(String name) {
        try {
            return view.stream(QualifiedName.parse(name));
        } catch (IllegalArgumentException e) {
            return null; // no stream can have an invalid name
        }
    }

    public StreamInfo stream(SchemaObject.StreamInfo stream) {
        StreamInfo.Builder info = settings(stream);
        view.controlGroupsOf(ControlGroupKind.SPC, stream.id())
                .forEach(group -> info.addPartitions(partition(group)));
        return info.build();
    }

    StreamInfo.Builder settings(SchemaObject.StreamInfo stream) {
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
        info.setHasHolders(kept != null && RecordHolders.exist(view, stream));
        info.setCompacted(stream.spec().retention().compact());
        info.setBrokerTimestamps(stream.spec().timestamps().broker());
        info.setDense(stream.spec().isDense());
        Dedupe dedupe = stream.spec().dedupe();
        info.setOutTable(dedupe != null)
                .setIntegerIds(dedupe != null && dedupe.ids() == Dedupe.IdKind.INTEGER);
        return info;
    }

    /**
     * A leader that is down is left out, so that clients do not connect to it. A stand-in counts as
     * a ready leader, so that they ask it.
     */
    PartitionInfo partition(ControlGroup group) {
        NodeId leader = Dormancy.contact(view, group);
        return PartitionInfo.newBuilder()
                .setIndex(group.partition())
                .setGroup(group.id().value())
                .setLeader(view.isUp(leader) ? leader.toString() : "")
                .setTerm(group.term())
                .setRecovering(!group.isEstablished())
                .build();
    }
}
