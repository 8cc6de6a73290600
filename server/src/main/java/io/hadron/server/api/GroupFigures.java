package io.hadron.server.api;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.proto.wire.BacklogRequest;
import io.hadron.proto.wire.BacklogResponse;
import io.hadron.proto.wire.GroupPartition;
import io.hadron.server.api.calls.RequestFailure;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The positions and members of a consumer group, for a protocol whose clients do not ask each
 * leader. A group that the caller may not view has no figures. Blocks.
 */
public record GroupFigures(ApiConnection connection) {
    /** Each partition may need a read from disk, and a client's retry begins anew. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Returns the figures by partition. Partitions whose leader does not answer are missing. */
    public SortedMap<Integer, GroupPartition> ofAllPartitions(GroupInfo group)
            throws InterruptedException {
        SortedMap<Integer, GroupPartition> figures = new TreeMap<>();
        Handlers node = connection.api.handlers;
        if (connection.checkpoint.guard().shows(group)) {
            BacklogRequest request =
                    BacklogRequest.newBuilder().setGroup(group.id().value()).build();
            for (BacklogResponse answer :
                    node.groups.backlogs().askAll(node.metadata.get(), request, PATIENCE)) {
                for (GroupPartition partition : answer.getPartitionsList()) {
                    figures.merge(
                            partition.getIndex(),
                            partition,
                            (one, other) -> one.getTerm() > other.getTerm() ? one : other);
                }
            }
        }
        return figures;
    }

    /** Whether this node is the partition's leader, even if it does not serve yet. */
    public boolean leads(GroupInfo group, int index) {
        Handlers node = connection.api.handlers;
        ControlGroup partition =
                node.metadata.get().controlGroup(ControlGroupKind.SPC, group.streamId(), index);
        return partition != null
                && Dormancy.contact(node.metadata.get(), partition)
                        .equals(node.groups.backlogs().self());
    }

    /** Returns null unless this node serves the group on the partition. */
    public @Nullable GroupPartition ofLedPartition(GroupInfo group, int index)
            throws InterruptedException {
        try {
            return connection.checkpoint.guard().shows(group)
                    ? connection.api.handlers.groups.backlogs().figures(group, index).stream()
                            .findFirst()
                            .orElse(null)
                    : null;
        } catch (RequestFailure _) {
            return null;
        }
    }
}
