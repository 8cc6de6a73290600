package io.hadron.kafka.group;

import io.hadron.control.consumer.ProgressWire;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.group.coordinator.Coordinator;
import io.hadron.kafka.topic.Topics;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressOwner;
import io.hadron.proto.wire.ProgressPage;
import io.hadron.server.api.kafkagroup.KafkaGroupDesk;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.jspecify.annotations.Nullable;

/** Reads committed offsets for links and backups. Throws the library's errors. */
record OffsetReading(
        MetadataView view, Coordinator coordinator, KafkaGroupDesk.Selection selection) {
    /** The groups whose offsets are in memory at once. */
    private static final int WINDOW = 64;

    ProgressPage page(int partition, ProgressEntry after) throws InterruptedException {
        GroupCoordinator groups = coordinator.of(partition);
        coordinator.awaitTopics();
        List<String> ids =
                coordinator
                        .list(
                                OperatorDesk.context(ApiKeys.LIST_GROUPS),
                                new ListGroupsRequestData())
                        .stream()
                        .map(ListedGroup::groupId)
                        .filter(id ->
                                KafkaGroupStream.partitionOf(id) == partition
                                        && id.compareTo(after.getName()) >= 0)
                        .filter(selection.groups())
                        .sorted()
                        .toList();
        // The list leaves out a partition that this node has just lost.
        var _ = coordinator.of(partition);
        if (!ids.isEmpty()) {
            // The library may not have heard of a marker's commit yet. A stable fetch waits for all
            // its writes.
            Errors.forCode(fetch(groups, ids.getFirst(), List.of(), true).join().errorCode())
                    .maybeThrow();
        }
        ProgressPage.Builder page = ProgressPage.newBuilder();
        for (List<String> window : ids.stream().gather(Gatherers.windowFixed(WINDOW)).toList()) {
            for (var fetched :
                    window.stream()
                            .map(id ->
                                    fetch(groups, id, null, false)
                                            .thenCompose(coordinator::certain))
                            .toList()) {
                for (ProgressEntry entry : entries(fetched.join(), after)) {
                    if (!selection.room().test(entry.getSerializedSize())) {
                        return page.setMore(true).build();
                    }
                    page.addEntries(entry);
                }
            }
        }
        return page.build();
    }

    static CompletableFuture<OffsetFetchResponseGroup> fetch(
            GroupCoordinator groups,
            String id,
            @Nullable List<OffsetFetchRequestTopics> topics,
            boolean stable) {
        return groups.fetchOffsets(
                OperatorDesk.context(ApiKeys.OFFSET_FETCH),
                new OffsetFetchRequestGroup().setGroupId(id).setTopics(topics),
                stable);
    }

    private List<ProgressEntry> entries(OffsetFetchResponseGroup group, ProgressEntry after) {
        Errors.forCode(group.errorCode()).maybeThrow();
        List<ProgressEntry> entries = new ArrayList<>();
        for (var topic : group.topics()) {
            StreamInfo stream = Topics.find(view, topic.name());
            if (stream == null || !selection.streams().test(stream)) {
                continue;
            }
            for (var offset : topic.partitions()) {
                Errors.forCode(offset.errorCode()).maybeThrow();
                entries.add(
                        ProgressEntry.newBuilder()
                                .setOwner(ProgressOwner.OWNER_KAFKA_GROUP)
                                .setName(group.groupId())
                                .setStream(stream.id().value())
                                .setPartition(offset.partitionIndex())
                                .setHead(offset.committedOffset())
                                .setKafkaMetadata(Objects.requireNonNullElse(offset.metadata(), ""))
                                .build());
            }
        }
        entries.removeIf(
                entry -> entry.getHead() < 0 || ProgressWire.ORDER.compare(entry, after) <= 0);
        entries.sort(ProgressWire.ORDER);
        return entries;
    }
}
