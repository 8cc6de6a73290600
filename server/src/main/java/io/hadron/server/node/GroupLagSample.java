package io.hadron.server.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.GroupOperations;
import io.hadron.control.node.Partitions;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.RedriveMarks;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SourceHold;
import io.hadron.server.api.kafkagroup.KafkaGroupHost;
import io.hadron.server.metrics.GroupLag;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Collects the lag of consumer groups from the shards, for each scrape of the metrics. Leaves out
 * groups without a partition led here, and groups of which a partition does not answer in time: a
 * partial lag would look like the whole.
 */
final class GroupLagSample implements Supplier<List<GroupLag>> {
    private static final long PATIENCE_MS = 1_000;

    /** Prefix of the groups with which the command line sends dead letters back. */
    private static final String REDRIVE = "redrive.";

    private record Lag(long messages, long millis, int partition, long delivered) {}

    private final Supplier<MetadataView> metadata;
    private final Partitions partitions;
    private final KafkaGroupHost kafka;

    GroupLagSample(Supplier<MetadataView> metadata, Partitions partitions, KafkaGroupHost kafka) {
        this.kafka = kafka;
        this.metadata = metadata;
        this.partitions = partitions;
    }

    @Override
    public List<GroupLag> get() {
        Map<ObjectId, List<ConsumerController>> byStream = new LinkedHashMap<>();
        for (StreamController partition : partitions.all()) {
            ConsumerController consumers = partitions.consumersOf(partition.log().group());
            if (consumers != null && (partition.isServing() || partition.dormancy().isStandIn())) {
                byStream.computeIfAbsent(partition.place().stream(), id -> new ArrayList<>())
                        .add(consumers);
            }
        }
        Map<GroupInfo, CompletableFuture<List<Lag>>> questions = new LinkedHashMap<>();
        MetadataView view = metadata.get();
        for (GroupInfo group : view.groups()) {
            // Tasks and rate limits never run out, and each job would add series.
            // The lag of a following group includes delayed messages, and would raise alerts.
            if (!isRedrive(view, group)
                    && !group.spec().mirror()
                    && !SourceHold.isOfJob(group.ref())
                    && !group.spec().stream().isOwned()) {
                questions.put(
                        group, ask(group, byStream.getOrDefault(group.streamId(), List.of())));
            }
        }
        var _ =
                CompletableFuture.allOf(questions.values().toArray(CompletableFuture<?>[]::new))
                        .completeOnTimeout(null, PATIENCE_MS, TimeUnit.MILLISECONDS)
                        .join();
        List<GroupLag> lags = new ArrayList<>(kafka.lags());
        questions.forEach((group, question) -> {
            List<Lag> parts = question.getNow(List.of());
            if (!parts.isEmpty()
                    && parts.stream().noneMatch(part -> part.messages == GroupOperations.UNKNOWN)) {
                lags.add(sum(group, parts));
            }
        });
        return lags;
    }

    /**
     * Whether the group only tracks which dead letters were sent back. Such a group is idle until
     * the next time, so its lag means nothing.
     */
    static boolean isRedrive(MetadataView view, GroupInfo group) {
        String name = group.name().name().value();
        if (RedriveMarks.isOfPurges(name)) {
            return true;
        }
        return name.startsWith(REDRIVE)
                && view.groups().stream()
                        .anyMatch(of ->
                                group.spec().stream().equals(of.spec().deadLetter())
                                        && of.name().namespace().equals(group.name().namespace())
                                        && isOf(name, of.name().name().value()));
    }

    /** Whether a redrive group belongs to a group. Long names are cut. */
    private static boolean isOf(String redrive, String group) {
        String whole = REDRIVE + group;
        return whole.equals(redrive)
                || (redrive.length() == Names.MAX_LONG && whole.startsWith(redrive));
    }

    private static GroupLag sum(GroupInfo group, List<Lag> parts) {
        return new GroupLag(
                group.name().namespace().value(),
                group.name().name().value(),
                group.spec().stream().value(),
                parts.stream().mapToLong(Lag::messages).sum(),
                parts.stream().mapToLong(Lag::millis).reduce(0, GroupLag::older),
                parts.stream()
                        .collect(Collectors.toMap(Lag::partition, Lag::delivered, Math::max)));
    }

    /** The group's lag on the partitions that this node leads. */
    private static CompletableFuture<List<Lag>> ask(
            GroupInfo group, List<ConsumerController> controllers) {
        List<CompletableFuture<Optional<Lag>>> parts = new ArrayList<>();
        for (ConsumerController consumers : controllers) {
            CompletableFuture<Optional<Lag>> part = new CompletableFuture<>();
            parts.add(part);
            consumers
                    .partition()
                    .shard()
                    .execute(() -> {
                        if (consumers.isLeading() || consumers.standsIn()) {
                            int index = consumers.partition().place().index();
                            long delivered = GroupOperations.delivered(consumers, group.id());
                            GroupOperations.lag(
                                    consumers,
                                    group.id(),
                                    (messages, millis) ->
                                            part.complete(
                                                    Optional.of(
                                                            new Lag(
                                                                    messages, millis, index,
                                                                    delivered))),
                                    () -> part.complete(Optional.empty()));
                        } else {
                            part.complete(Optional.empty());
                        }
                    });
        }
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                .thenApply(done ->
                        parts.stream()
                                .flatMap(part -> part.getNow(Optional.empty()).stream())
                                .toList());
    }
}
