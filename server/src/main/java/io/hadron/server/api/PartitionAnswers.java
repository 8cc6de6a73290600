package io.hadron.server.api;

import io.hadron.control.node.Partitions;
import io.hadron.control.stream.IdState;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.partition.ids.IdIndex;
import io.hadron.proto.wire.IdStatus;
import io.hadron.proto.wire.PartitionStatus;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import io.hadron.storage.LogBounds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Collects the status of a stream's partitions. */
final class PartitionAnswers {
    private final Supplier<MetadataView> metadata;
    private final Partitions partitions;

    /**
     * @param metadata the metadata, in which nodes that are out of reach are down
     */
    PartitionAnswers(Supplier<MetadataView> metadata, Partitions partitions) {
        this.metadata = metadata;
        this.partitions = partitions;
    }

    List<PartitionStatus> of(StreamInfo stream) throws RequestFailure, InterruptedException {
        List<CompletableFuture<PartitionStatus>> questions = new ArrayList<>();
        MetadataView view = metadata.get();
        for (ControlGroup group : view.controlGroupsOf(ControlGroupKind.SPC, stream.id())) {
            PartitionStatus.Builder status =
                    PartitionStatus.newBuilder()
                            .setIndex(group.partition())
                            .setLeader(Dormancy.contact(view, group).toString())
                            .setDormant(group.isDormant())
                            .setTerm(group.term());
            StreamController partition =
                    group.isEstablished()
                            ? partitions.peek(group.id().value())
                            : partitions.partition(group.id().value());
            questions.add(
                    partition == null
                            ? CompletableFuture.completedFuture(status.build())
                            : ShardCalls.ask(
                                    partition.shard(),
                                    reply ->
                                            reply.answer(
                                                    complete(
                                                            status,
                                                            partition,
                                                            StatusAnswers.hasMajority(
                                                                    view, group)))));
        }
        return ShardCalls.await(questions);
    }

    private static PartitionStatus complete(
            PartitionStatus.Builder status, StreamController partition, boolean majority) {
        LogBounds bounds = partition.shard().store().bounds(partition.log().group());
        IdState ids = partition.ids();
        if (ids != null) {
            IdIndex index = ids.index();
            status.setIds(
                    IdStatus.newBuilder()
                            .setEntries(index.entries())
                            .setBytes(index.bytes())
                            .setFloor(index.floor()));
        }
        if (partition.spec().retention().compact()) {
            status.setCompactedTo(partition.compaction().compactedTo())
                    .setTombstonesRemovedTo(partition.compaction().tombstonesRemovedTo());
        }
        var tier = partition.tier();
        return status.setServing(majority && partition.dormancy().hasFigures())
                .setLowMark(partition.firstOffset())
                .setCommittedEnd(partition.log().committedEnd())
                .setSizeBytes(tier == null ? bounds.sizeBytes() : tier.status().totalBytes())
                .build();
    }
}
