package io.hadron.server.api.progress;

import io.hadron.control.consumer.ProgressInstaller;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.KafkaCopied;
import io.hadron.proto.wire.KafkaCopiedOffset;
import io.hadron.proto.wire.KafkaCopies;
import io.hadron.proto.wire.KafkaNodeRequest;
import io.hadron.proto.wire.KafkaNodeResponse;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressInstalled;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import io.hadron.server.api.kafkagroup.KafkaGroupNodes;
import io.hadron.server.api.schema.SystemStreamCreator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Takes copied offsets from their partitions to their coordinators, with one call for each node.
 */
final class KafkaCopyRound {
    private static final long PATIENCE_MS = 10_000;
    private static final int MAX_METADATA = 4_096;

    private record Key(String id, ObjectId stream) {}

    private record Offset(
            Key key,
            CompletableFuture<KafkaCopiedOffset> cut,
            CompletableFuture<ProgressInstalled> result) {}

    private final Supplier<MetadataView> metadata;
    private final KafkaGroupNodes nodes;
    private final SystemStreamCreator system;
    private final List<Offset> offsets = new ArrayList<>();

    KafkaCopyRound(
            Supplier<MetadataView> metadata, KafkaGroupNodes nodes, SystemStreamCreator system) {
        this.metadata = metadata;
        this.nodes = nodes;
        this.system = system;
    }

    CompletableFuture<ProgressInstalled> add(ProgressInstaller installer, ProgressEntry entry)
            throws RequestFailure {
        if (entry.getNameBytes().size() > Short.MAX_VALUE
                || entry.getKafkaMetadata().length() > MAX_METADATA) {
            throw new RequestFailure(
                    ErrorCode.LIMIT_EXCEEDED,
                    "the id or the metadata of a Kafka group is too long");
        }
        ReadablePartition partition = installer.partition();
        offsets.add(
                new Offset(
                        new Key(entry.getName(), partition.place().stream()),
                        ShardCalls.<KafkaCopiedOffset>ask(
                                        partition.shard(),
                                        reply -> installer.kafkaOffset(entry, reply))
                                .thenApply(cut -> keptIfExpired(entry, cut)),
                        new CompletableFuture<>()));
        Offset added = offsets.getLast();
        return added.result()
                .thenApply(result ->
                        result.toBuilder()
                                .setTrimmed(added.cut().join().getOffset() > entry.getHead())
                                .build());
    }

    /**
     * A link from Kafka names the start of that log in {@code oldest}. An offset below it stays
     * there, so that {@code auto.offset.reset} decides as it would have in Kafka.
     */
    private static KafkaCopiedOffset keptIfExpired(ProgressEntry entry, KafkaCopiedOffset cut) {
        return entry.getHead() < Math.min(entry.getOldest(), cut.getOffset())
                ? cut.toBuilder()
                        .setOffset(entry.getHead())
                        .setMetadata(entry.getKafkaMetadata())
                        .build()
                : cut;
    }

    /** Blocks until the calls have begun. */
    void send(boolean renew) throws InterruptedException {
        ShardCalls.settle(offsets.stream().map(Offset::cut).toList());
        Map<Key, List<Offset>> byKey = new LinkedHashMap<>();
        for (Offset offset : offsets) {
            if (offset.cut().isCompletedExceptionally()) {
                offset.result().completeExceptionally(offset.cut().exceptionNow());
            } else {
                byKey.computeIfAbsent(offset.key(), _ -> new ArrayList<>()).add(offset);
            }
        }
        if (byKey.isEmpty()) {
            return;
        }
        try {
            MetadataView view = withCoordinators();
            byKey.values().stream()
                    .collect(
                            Collectors.groupingBy(
                                    copy -> coordinator(view, copy.getFirst().key().id())))
                    .forEach((node, copies) -> send(node, copies, renew));
        } catch (RequestFailure e) {
            offsets.forEach(offset -> offset.result().completeExceptionally(e));
        }
    }

    private MetadataView withCoordinators() throws RequestFailure, InterruptedException {
        if (!KafkaGroupNodes.anyListens(metadata.get())) {
            throw new RequestFailure(
                    ErrorCode.NOT_AVAILABLE_YET, "no node of this cluster has kafka.enabled");
        }
        if (metadata.get().stream(KafkaGroupStream.NAME) == null) {
            system.createKafkaGroups();
        }
        return metadata.get();
    }

    private static NodeId coordinator(MetadataView view, String id) {
        return Objects.requireNonNull(
                        KafkaGroupStream.partition(view, KafkaGroupStream.partitionOf(id)))
                .leader();
    }

    private void send(NodeId node, List<List<Offset>> copies, boolean renew) {
        KafkaCopies.Builder request = KafkaCopies.newBuilder().setRenew(renew);
        for (List<Offset> copy : copies) {
            Key key = copy.getFirst().key();
            request.addCopiesBuilder()
                    .setId(key.id())
                    .setStream(key.stream().value())
                    .addAllOffsets(copy.stream().map(offset -> offset.cut().join()).toList());
        }
        var _ =
                nodes.ask(
                                node,
                                KafkaNodeRequest.newBuilder().setCopies(request).build(),
                                PATIENCE_MS)
                        .thenAccept(answer -> {
                            for (int i = 0; i < copies.size(); i++) {
                                ProgressInstalled result = result(answer, i);
                                copies.get(i).forEach(offset -> offset.result().complete(result));
                            }
                        })
                        .exceptionally(defect -> {
                            copies.stream()
                                    .flatMap(List::stream)
                                    .forEach(offset ->
                                            offset.result().completeExceptionally(defect));
                            return null;
                        });
    }

    private static ProgressInstalled result(KafkaNodeResponse answer, int index) {
        ProgressInstalled.Builder result = ProgressInstalled.newBuilder();
        if (answer.hasFailure()) {
            return result.setFailure(answer.getFailure()).build();
        }
        KafkaCopied copied = answer.getCopied(index);
        return copied.hasFailure()
                ? result.setFailure(copied.getFailure()).setLocal(copied.getLocal()).build()
                : result.build();
    }
}
