package io.hadron.server.api.backup;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.copy.BackupEndLookup;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.StreamController;
import io.hadron.control.transaction.CommitGate;
import io.hadron.core.backup.NoticeStreams;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.core.backup.Survey;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.LetterStreams;
import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Names;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.EndOfPartition;
import io.hadron.proto.wire.EndsRequest;
import io.hadron.proto.wire.EndsResponse;
import io.hadron.proto.wire.GetRequest;
import io.hadron.proto.wire.GetResponse;
import io.hadron.proto.wire.HoldRequest;
import io.hadron.proto.wire.HoldResponse;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.ObjectInfo;
import io.hadron.proto.wire.SurveyRequest;
import io.hadron.proto.wire.SurveyResponse;
import io.hadron.proto.wire.SurveyedTerm;
import io.hadron.server.api.NodeParts;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import io.hadron.server.api.schema.SystemStreamCreator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the requests for the cut of a backup. They block, so they run on virtual threads. */
record BackupAnswers(NodeParts parts) {
    private static final int PAGE_BYTES = 2 << 20;
    private static final int MOST_GROUPS = 10_000;
    private static final int MOST_CONTROLLERS = 100_000;
    private static final GetRequest ALL_DOCUMENTS =
            GetRequest.newBuilder()
                    .setKind(
                            Kind.availableKinds().stream()
                                    .map(Kind::text)
                                    .collect(Collectors.joining(",")))
                    .build();

    SurveyResponse survey(SurveyRequest request, Guard guard)
            throws RequestFailure, InterruptedException {
        MetadataView view = parts.fresh().fresh();
        requireLevel(view);
        List<SchemaObject.StreamInfo> streams = chosen(view, request.getStreamsList());
        List<SchemaObject.WorkInfo> workers = List.of();
        if (request.getStreamsCount() == 0) {
            workers = List.copyOf(view.work());
        } else if (request.getConnectors() && view.featureLevel() >= FeatureLevel.SURVIVAL) {
            streams = NoticeStreams.addTo(view, streams);
            AttachedWork attached = new AttachedWork(view, guard);
            workers = attached.on(streams);
            streams =
                    Stream.concat(streams.stream(), workers.stream().flatMap(attached::streamsOf))
                            .distinct()
                            .toList();
        }
        streams = withLetters(view, streams);
        MetadataRequest.Builder named = MetadataRequest.newBuilder();
        streams.forEach(stream -> named.addStreams(stream.name().toString()));
        SurveyResponse.Builder response =
                SurveyResponse.newBuilder()
                        .setClusterId(String.valueOf(view.clusterId()))
                        .setSchemaVersion(view.schemaVersion())
                        .setFeatureLevel(view.featureLevel())
                        .setHasCredentials(
                                !view.access().users().isEmpty()
                                        || !view.access().tokens().isEmpty())
                        .setMetadata(parts.leaders(view, named.build(), guard.caller().listener()));
        List<ObjectId> ids = streams.stream().map(SchemaObject::id).toList();
        if (!request.getForCheck()) {
            wakeVacant(view, ids);
        }
        for (ControlGroup group : Survey.groups(view, ids)) {
            QualifiedName stream = Objects.requireNonNull(view.stream(group.stream())).name();
            if (!hasLeader(view, group)) {
                String place = stream + "/" + group.partition();
                if (!request.getForCheck()) {
                    throw new RequestFailure(ErrorCode.UNAVAILABLE, place + " has no leader now");
                }
                response.addLeaderless(place);
            }
            response.addTerms(term(view, group, stream));
        }
        Survey survey = Survey.of(view, ids);
        response.setNextId(view.nextId())
                .putAllRevisions(survey.revisions())
                .addAllSharedStreams(survey.sharedStreams());
        workers.forEach(work -> response.putRevisions(work.id().value(), work.meta().revision()));
        for (SchemaObject.PipelineInfo pipeline : view.pipelines()) {
            if (survey.revisions().containsKey(pipeline.id().value())) {
                response.addPipelinesBuilder()
                        .setId(pipeline.id().value())
                        .setName(pipeline.ref().name())
                        .setInput(pipeline.streamId().value());
            }
        }
        if (request.getDocuments()) {
            addPage(
                    parts.documents(view, ALL_DOCUMENTS, guard),
                    request.getAfterDocument(),
                    response);
        }
        return response.build();
    }

    /** The saved progress of a group counts its letters as finished. */
    private static List<SchemaObject.StreamInfo> withLetters(
            MetadataView view, List<SchemaObject.StreamInfo> streams) {
        return Stream.concat(
                        streams.stream(),
                        streams.stream().flatMap(input -> LetterStreams.ofGroupsOn(view, input)))
                .distinct()
                .toList();
    }

    /** The reports of workers describe running processes, so no backup has them. */
    private static List<SchemaObject.StreamInfo> chosen(MetadataView view, List<String> names)
            throws RequestFailure {
        Set<String> unknown = new TreeSet<>(names);
        List<SchemaObject.StreamInfo> streams = new ArrayList<>();
        for (SchemaObject.StreamInfo stream : view.streams()) {
            QualifiedName name = stream.name();
            if (!name.namespace().equals(NamespaceName.SYSTEM)
                    && !Owned.SHARED.contains(name.name().value())
                    && (names.isEmpty() || unknown.remove(name.toString()))) {
                streams.add(stream);
            }
        }
        if (!unknown.isEmpty()) {
            throw new RequestFailure(
                    ErrorCode.UNKNOWN_STREAM,
                    "there is no stream "
                            + Names.quoted(unknown.iterator().next())
                            + " to back up");
        }
        return streams;
    }

    /** A cut needs leaders. The command repeats its survey until they serve. */
    private void wakeVacant(MetadataView view, List<ObjectId> streams) {
        for (ControlGroup group : Survey.groups(view, streams)) {
            if (Dormancy.isVacant(view, group)) {
                var _ = parts.lookup().partitions().partition(group.id().value());
            }
        }
    }

    private static boolean hasLeader(MetadataView view, ControlGroup group) {
        return group.isEstablished()
                && view.isUp(group.leader())
                && !Dormancy.isVacant(view, group);
    }

    private static SurveyedTerm term(MetadataView view, ControlGroup group, QualifiedName stream) {
        return SurveyedTerm.newBuilder()
                .setGroup(group.id().value())
                .setTerm(group.term())
                .setLeader(group.leader().toString())
                .setDecidesCommits(
                        stream.equals(TransactionStream.NAME) || holdsLetters(view, group))
                .build();
    }

    /** Older nodes hold only commits. */
    private static boolean holdsLetters(MetadataView view, ControlGroup group) {
        return view.featureLevel() >= FeatureLevel.SAFE_DEFAULTS
                && group.kind() == ControlGroupKind.SCC
                && !view.groupsOf(group.stream()).isEmpty();
    }

    private static void addPage(GetResponse all, long after, SurveyResponse.Builder response) {
        // Built-in roles have the id 0.
        Iterator<ObjectInfo> documents =
                all.getObjectsList().stream()
                        .filter(object -> object.getId() > after)
                        .sorted(Comparator.comparingLong(ObjectInfo::getId))
                        .iterator();
        for (int bytes = 0; bytes < PAGE_BYTES && documents.hasNext(); ) {
            ObjectInfo document = documents.next();
            bytes += document.getSerializedSize();
            response.addDocuments(document);
        }
        response.setMoreDocuments(documents.hasNext());
    }

    HoldResponse hold(HoldRequest request) throws RequestFailure, InterruptedException {
        return atGates(
                request,
                (gate, reply) -> gate.hold(request.getHolder(), reply),
                (groups, reply) -> groups.holdLetters(request.getHolder(), reply));
    }

    HoldResponse release(HoldRequest request) throws RequestFailure, InterruptedException {
        return atGates(
                request,
                (gate, reply) -> gate.release(request.getHolder(), reply),
                (groups, reply) -> groups.releaseLetters(request.getHolder(), reply));
    }

    private HoldResponse atGates(
            HoldRequest request,
            BiConsumer<CommitGate, Reply<Long>> forCommits,
            BiConsumer<ConsumerController, Reply<Long>> forLetters)
            throws RequestFailure, InterruptedException {
        requireLevel(parts.lookup().metadata().get());
        if (request.getGroupsCount() > MOST_CONTROLLERS) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST, "the request names too many controllers");
        }
        List<CompletableFuture<Long>> terms = new ArrayList<>();
        for (long group : request.getGroupsList()) {
            ConsumerController groups = parts.lookup().partitions().consumers(group);
            terms.add(
                    groups == null
                            ? atGate(group, forCommits)
                            : ShardCalls.<Long>ask(
                                    groups.log().shard(),
                                    reply -> forLetters.accept(groups, reply)));
        }
        return HoldResponse.newBuilder().addAllTerms(ShardCalls.await(terms)).build();
    }

    /** A controller that has moved must not keep a release from the others. */
    private CompletableFuture<Long> atGate(long group, BiConsumer<CommitGate, Reply<Long>> order) {
        try {
            return ShardCalls.askDesk(
                    parts.lookup().transactions(group),
                    (desk, reply) -> order.accept(desk.gate(), reply));
        } catch (RequestFailure e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    EndsResponse ends(EndsRequest request) throws RequestFailure, InterruptedException {
        requireLevel(parts.lookup().metadata().get());
        List<CompletableFuture<PartitionEnd>> ends = new ArrayList<>();
        for (int i = 0; i < Math.min(request.getGroupsCount(), MOST_GROUPS); i++) {
            StreamController partition = parts.lookup().partition(request.getGroups(i));
            ends.add(
                    ShardCalls.ask(
                            partition.shard(), reply -> BackupEndLookup.read(partition, reply)));
        }
        EndsResponse.Builder response = EndsResponse.newBuilder();
        for (int i = 0, bytes = 0; i < ends.size() && bytes < PAGE_BYTES; i++) {
            EndOfPartition end = wire(request.getGroups(i), ShardCalls.await(ends.get(i)));
            bytes += end.getSerializedSize();
            response.addPartitions(end);
        }
        return response.build();
    }

    private static EndOfPartition wire(long group, PartitionEnd end) {
        EndOfPartition.Builder wire =
                EndOfPartition.newBuilder()
                        .setGroup(group)
                        .setTerm(end.term())
                        .setLowMark(end.lowMark())
                        .setEnd(end.end())
                        .setPassEnd(end.passEnd())
                        .setStart(end.start())
                        .setCleanMark(end.marks().clean())
                        .setCommonMark(end.marks().common())
                        .setDueMark(end.marks().due())
                        .setPurgeMark(end.marks().purge());
        for (int i = 0; i < end.open().size(); i++) {
            wire.addOpen(end.open().from(i)).addOpen(end.open().to(i) - end.open().from(i));
        }
        return wire.build();
    }

    private static void requireLevel(MetadataView view) throws RequestFailure {
        SystemStreamCreator.requireLevel(view, "backups", FeatureLevel.MIRRORS);
    }
}
