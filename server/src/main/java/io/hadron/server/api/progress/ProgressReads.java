package io.hadron.server.api.progress;

import io.hadron.control.consumer.ProgressReader;
import io.hadron.control.consumer.ProgressWire;
import io.hadron.control.session.Failures;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressFindRequest;
import io.hadron.proto.wire.ProgressFindResponse;
import io.hadron.proto.wire.ProgressOwner;
import io.hadron.proto.wire.ProgressPage;
import io.hadron.proto.wire.ProgressQuestion;
import io.hadron.proto.wire.ProgressReadRequest;
import io.hadron.proto.wire.ProgressReadResponse;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.KafkaGroupNeeds;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import io.hadron.server.api.kafkagroup.KafkaGroupDesk;
import io.hadron.server.api.kafkagroup.KafkaGroupNodes;
import io.hadron.server.api.schema.SystemStreamCreator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Answers the questions for progress. On virtual threads. */
record ProgressReads(PartitionLookup lookup, FreshMetadata fresh, KafkaGroupNodes kafka) {
    private static final int PAGE_BYTES = 1 << 20;
    private static final int MAX_QUESTIONS = 100_000;

    ProgressFindResponse find(ProgressFindRequest request, Guard guard)
            throws RequestFailure, InterruptedException {
        MetadataView view = fresh.fresh();
        SystemStreamCreator.requireLevel(view, "links and backups", FeatureLevel.MIRRORS);
        ProgressFindResponse.Builder found =
                ProgressFindResponse.newBuilder()
                        .setSchemaVersion(view.schemaVersion())
                        .setVersion(view.version());
        Set<NamespaceName> namespaces = new LinkedHashSet<>(List.of(NamespaceName.DEFAULT));
        for (String name : new LinkedHashSet<>(request.getStreamsList())) {
            StreamInfo stream = view.stream(parse(name));
            if (stream == null) {
                found.addUnknown(name);
            } else {
                addPlaces(found, view, stream, stream.id().value());
                namespaces.add(stream.name().namespace());
            }
        }
        StreamInfo groups = request.getKafka() ? view.stream(KafkaGroupStream.NAME) : null;
        if (groups != null && !KafkaGroupNodes.anyListens(view)) {
            found.addWarnings(
                    "the offsets of Kafka's groups are left out, because no node of their cluster has kafka.enabled");
        } else if (groups != null) {
            addPlaces(found, view, groups, 0);
            // Judged by the rights alone, since a hidden group must not show.
            namespaces.stream()
                    .filter(namespace ->
                            guard.refusal(KafkaGroupNeeds.view(KafkaNames.join(namespace, "*")))
                                    != null)
                    .forEach(namespace ->
                            found.addHidden(namespace.value())
                                    .addWarnings(
                                            "the token may not view all groups of the namespace "
                                                    + namespace
                                                    + ", so offsets of Kafka's groups may be left out"));
        }
        return found.build();
    }

    private static QualifiedName parse(String name) throws RequestFailure {
        try {
            return QualifiedName.parse(name);
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_NAME, String.valueOf(e.getMessage()));
        }
    }

    private static void addPlaces(
            ProgressFindResponse.Builder found,
            MetadataView view,
            StreamInfo stream,
            long shownId) {
        view.controlGroupsOf(ControlGroupKind.SPC, stream.id()).stream()
                .sorted(Comparator.comparingInt(ControlGroup::partition))
                .forEach(group ->
                        found.addPlacesBuilder()
                                .setGroup(group.id().value())
                                .setLeader(Dormancy.contact(view, group).toString())
                                .setStream(shownId)
                                .setPartition(group.partition()));
    }

    ProgressReadResponse read(ProgressReadRequest request, Guard guard)
            throws RequestFailure, InterruptedException {
        if (request.getPartitionsCount() > MAX_QUESTIONS
                || request.getKafkaStreamsCount() > MAX_QUESTIONS
                || request.getCoordinatorsCount() > KafkaGroupStream.PARTITIONS) {
            throw new RequestFailure(
                    ErrorCode.LIMIT_EXCEEDED,
                    "a request names at most "
                            + MAX_QUESTIONS
                            + " partitions, and each coordinator once");
        }
        MetadataView known = lookup.metadata().get();
        // A pause of a schedule leaves the schema version as it is.
        MetadataView view =
                known.schemaVersion() < request.getSchemaVersion()
                                || known.version() < request.getVersion()
                        ? fresh.fresh()
                        : known;
        AtomicLong left = new AtomicLong(PAGE_BYTES);
        IntPredicate room = bytes -> left.getAndAdd(-bytes) > 0;
        Predicate<SchemaObject> wanted = wanted(request, view).and(guard::shows);
        Map<ObjectId, List<SchemaObject>> owners = new HashMap<>();
        Map<Long, CompletableFuture<ProgressPage>> asked = new LinkedHashMap<>();
        for (ProgressQuestion question : request.getPartitionsList()) {
            asked.computeIfAbsent(
                    question.getGroup(),
                    _ ->
                            ask(
                                    question,
                                    stream ->
                                            owners.computeIfAbsent(
                                                    stream,
                                                    _ ->
                                                            owners(view, stream)
                                                                    .filter(wanted)
                                                                    .toList()),
                                    room));
        }
        Set<Long> streams = Set.copyOf(request.getKafkaStreamsList());
        KafkaGroupDesk.Selection selection =
                new KafkaGroupDesk.Selection(
                        id -> guard.refusal(KafkaGroupNeeds.view(id)) == null,
                        stream -> streams.contains(stream.id().value()) && guard.shows(stream),
                        room);
        for (ProgressQuestion question : request.getCoordinatorsList()) {
            asked.computeIfAbsent(
                    question.getGroup(),
                    _ ->
                            CompletableFuture.supplyAsync(
                                    () -> offsets(view, question, selection),
                                    Thread.ofVirtual().name("kafka-groups")::start));
        }
        List<ProgressPage> pages = new ArrayList<>();
        ShardCalls.settle(asked.values());
        for (Map.Entry<Long, CompletableFuture<ProgressPage>> each : asked.entrySet()) {
            try {
                pages.add(ShardCalls.await(each.getValue()));
            } catch (RequestFailure e) {
                pages.add(failed(each.getKey(), e.failure()));
            }
        }
        if (request.getForLink()) {
            MetadataView after = fresh.fresh();
            pages.replaceAll(page -> confirmed(page, after));
        }
        return ProgressReadResponse.newBuilder().addAllPages(pages).build();
    }

    private static Predicate<SchemaObject> wanted(ProgressReadRequest request, MetadataView view) {
        Set<String> names = Set.copyOf(request.getGroupsList());
        boolean schedules = request.getSchedules() && view.featureLevel() >= FeatureLevel.SURVIVAL;
        boolean pipelines = !request.getForLink() && !request.getWithoutPipelines();
        return owner ->
                (schedules || kind(owner) != ProgressOwner.OWNER_SCHEDULE)
                        && (pipelines || kind(owner) != ProgressOwner.OWNER_PIPELINE)
                        && (!request.getForLink() || names.contains(owner.ref().name()));
    }

    private static Stream<SchemaObject> owners(MetadataView view, ObjectId stream) {
        List<SchemaObject> owners = new ArrayList<>(view.groupsOf(stream));
        view.pipelines().stream()
                .filter(each -> each.streamId().equals(stream))
                .forEach(owners::add);
        view.schedules().stream()
                .filter(each -> each.streamId().equals(stream))
                .forEach(owners::add);
        return owners.stream()
                .sorted(
                        Comparator.comparing(ProgressReads::kind)
                                .thenComparing(owner -> owner.ref().name()));
    }

    private static ProgressOwner kind(SchemaObject owner) {
        if (owner instanceof SchemaObject.ScheduleInfo) {
            return ProgressOwner.OWNER_SCHEDULE;
        }
        return owner instanceof SchemaObject.GroupInfo
                ? ProgressOwner.OWNER_GROUP
                : ProgressOwner.OWNER_PIPELINE;
    }

    private CompletableFuture<ProgressPage> ask(
            ProgressQuestion question,
            Function<ObjectId, List<SchemaObject>> owners,
            IntPredicate room) {
        StreamController partition;
        try {
            partition = lookup.partition(question.getGroup());
        } catch (RequestFailure e) {
            return CompletableFuture.failedFuture(e);
        }
        List<SchemaObject> all = owners.apply(partition.place().stream());
        List<SchemaObject> rest =
                question.hasAfter()
                        ? all.stream().filter(owner -> follows(owner, question.getAfter())).toList()
                        : all;
        return ShardCalls.ask(
                partition.shard(),
                reply ->
                        new ProgressReader(
                                        partition,
                                        lookup.partitions().consumersOf(question.getGroup()),
                                        room)
                                .read(rest, reply));
    }

    private static boolean follows(SchemaObject owner, ProgressEntry last) {

        return ProgressWire.ORDER.compare(
                        last.toBuilder().setOwner(kind(owner)).setName(owner.ref().name()).build(),
                        last)
                > 0;
    }

    /** The term is read first: if it is still the newest afterwards, the offsets are from it. */
    private ProgressPage offsets(
            MetadataView view, ProgressQuestion question, KafkaGroupDesk.Selection selection) {
        long id = question.getGroup();
        try {
            ControlGroup group = id < 1 ? null : view.controlGroup(new ControlGroupId(id));
            if (group == null
                    || !group.equals(KafkaGroupStream.partition(view, group.partition()))) {
                throw new RequestFailure(
                        ErrorCode.UNKNOWN_PARTITION, "no coordinator has the control group " + id);
            }
            ProgressPage term = ShardCalls.await(ask(question, _ -> List.of(), selection.room()));
            return term.toBuilder()
                    .mergeFrom(
                            kafka.desk().offsets(group.partition(), question.getAfter(), selection))
                    .build();
        } catch (RequestFailure e) {
            return failed(id, e.failure());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed(id, Failures.of(ErrorCode.SHUTTING_DOWN, "the node is stopping"));
        }
    }

    private static ProgressPage confirmed(ProgressPage page, MetadataView view) {
        return page.hasFailure()
                        || (isNewest(view, page.getGroup(), page.getTerm())
                                && (page.getConsumerLog() == 0
                                        || isNewest(
                                                view,
                                                page.getConsumerLog(),
                                                page.getConsumerTerm())))
                ? page
                : failed(
                        page.getGroup(),
                        Failures.of(ErrorCode.LEADER_CHANGED, "a partition has a new leader"));
    }

    private static boolean isNewest(MetadataView view, long id, long term) {
        ControlGroup group = view.controlGroup(new ControlGroupId(id));
        return group != null && group.term() == term;
    }

    private static ProgressPage failed(long group, Failure failure) {
        return ProgressPage.newBuilder().setGroup(group).setFailure(failure).build();
    }
}
