package io.hadron.server.api;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.machine.HeapNeed;
import io.hadron.core.cluster.planner.Consequences;
import io.hadron.core.cluster.planner.MirrorRules;
import io.hadron.core.cluster.planner.Plan;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.planner.ReplicaGrowth;
import io.hadron.core.cluster.planner.SystemDocuments;
import io.hadron.core.fields.IgnoredConfigs;
import io.hadron.core.fields.StreamHazard;
import io.hadron.core.model.BuiltInRoles;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.JsonText;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Managed;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.ddl.DdlRenderer;
import io.hadron.ddl.DdlResult;
import io.hadron.ddl.KafkaAccounts;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.ChangeRequest;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.proto.wire.DescribeResponse;
import io.hadron.proto.wire.GetRequest;
import io.hadron.proto.wire.GetResponse;
import io.hadron.proto.wire.ObjectInfo;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Redaction;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.api.group.GroupAnswers;
import io.hadron.server.api.schema.CheckedSchemaChanges;
import io.hadron.server.api.schema.DocumentKeyMasker;
import io.hadron.server.api.schema.MissingPluginWarnings;
import io.hadron.server.api.schema.PipelineStartCheck;
import io.hadron.server.api.schema.RecordSizeCheck;
import io.hadron.server.api.schema.SchemaRequestParser;
import io.hadron.server.api.schema.SchemaWireCodec;
import io.hadron.server.cluster.ClusterSight;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers requests that read or change the schema. */
final class SchemaAnswers {
    private final Supplier<MetadataView> metadata;
    private final RecordSizeCheck sizes;
    private final ServingWaiter serving;
    private final PartitionAnswers partitions;
    private final GroupAnswers groups;
    private final ClusterSight sight;

    SchemaAnswers(
            Supplier<MetadataView> metadata,
            RecordSizeCheck sizes,
            ServingWaiter serving,
            PartitionAnswers partitions,
            GroupAnswers groups,
            ClusterSight sight) {
        this.metadata = metadata;
        this.sizes = sizes;
        this.serving = serving;
        this.partitions = partitions;
        this.groups = groups;
        this.sight = sight;
    }

    MetadataView view() {
        return metadata.get();
    }

    /** Plans the changes of the documents, and reports all their problems. */
    ChangeResponse plan(SchemaRequestParser.Documents documents)
            throws RequestFailure, InterruptedException {
        ChangeRequest request = documents.request();
        DdlResult parsed = documents.parsed();
        MetadataView view = metadata.get();
        ChangeSet changes = SchemaRequestParser.changeSet(documents);
        Plan plan = Planner.plan(view, changes, parsed.broken());
        List<Problem> problems = new ArrayList<>(plan.problems());
        if (plan.isApplicable()) {
            problems.addAll(HeapNeed.refusals(view, command(changes)));
        }
        Consequences consequences = groups.backlogs().consequences(view, plan);
        problems.addAll(consequences.problems());
        problems.addAll(PipelineStartCheck.problems(view, plan, groups.backlogs()));
        problems.addAll(parsed.problems());
        problems.addAll(problems(view, parsed.documents()));
        problems.sort(
                Problem.inOrderOf(
                        request.getFilesList().stream().map(file -> file.getName()).toList()));
        return MissingPluginWarnings.warn(
                view,
                plan,
                SchemaWireCodec.plan(plan, consequences)
                        .addAllProblems(SchemaWireCodec.problems(problems))
                        .build());
    }

    /** The problems that the cluster controller does not look for. */
    List<Problem> problems(MetadataView view, List<DesiredObject> documents) {
        List<Problem> problems = new ArrayList<>(sizes.problems(view, documents));
        problems.addAll(SystemDocuments.problems(view, documents));
        problems.addAll(KafkaAccounts.problems(view, documents));
        problems.addAll(DocumentKeyMasker.problems(view, documents));
        return problems;
    }

    /** Reports the problems of the documents, without regard to the present schema. */
    ChangeResponse lint(ChangeRequest request) throws RequestFailure {
        DdlResult parsed = SchemaRequestParser.documents(request).parsed();
        return ChangeResponse.newBuilder()
                .addAllProblems(SchemaWireCodec.problems(parsed.lint()))
                .addAllChanges(SchemaWireCodec.warnings(parsed.warnings()))
                .build();
    }

    /** Applies all documents or none. Waits a moment until new partitions serve. */
    ChangeResponse apply(
            SchemaRequestParser.Documents documents,
            CheckedSchemaChanges.Sender small,
            CheckedSchemaChanges.Sender large)
            throws RequestFailure, InterruptedException {
        DdlResult parsed = documents.parsed();
        if (!parsed.problems().isEmpty()) {
            throw SchemaWireCodec.rejected(parsed.problems());
        }
        List<Problem> refused = problems(metadata.get(), parsed.documents());
        if (!refused.isEmpty()) {
            throw SchemaWireCodec.rejected(refused);
        }
        return commit(SchemaRequestParser.changeSet(documents), small, large);
    }

    ChangeResponse commit(ChangeSet changes, CheckedSchemaChanges.Sender sender)
            throws RequestFailure, InterruptedException {
        return commit(changes, sender, sender);
    }

    /**
     * @param large sends a change that adds much to the heaps, and must not pass beside another one
     */
    private ChangeResponse commit(
            ChangeSet changes, CheckedSchemaChanges.Sender small, CheckedSchemaChanges.Sender large)
            throws RequestFailure, InterruptedException {
        serving.awaitDown(sight::lost);
        MetadataView view = metadata.get();
        Plan plan = Planner.plan(view, changes);
        requireReadable(view, changes, plan);
        MetadataCommand.ApplyChangeSet command = command(changes);
        HeapNeed.Trial trial = HeapNeed.trial(view, command);
        if (!trial.refusals().isEmpty()) {
            throw SchemaWireCodec.rejected(trial.refusals());
        }
        Consequences consequences = groups.backlogs().consequences(view, plan);
        List<Problem> refused = new ArrayList<>(consequences.problems());
        refused.addAll(PipelineStartCheck.problems(view, plan, groups.backlogs()));
        if (!refused.isEmpty()) {
            refused.addAll(plan.problems());
            throw SchemaWireCodec.rejected(refused);
        }
        MetadataOutcome outcome = (trial.large() ? large : small).send(command);
        return switch (outcome) {
            case MetadataOutcome.ChangeSetApplied applied -> {
                serving.await(
                        applied.changes().stream()
                                .filter(change ->
                                        change.action() != AppliedChange.ChangeAction.DELETE)
                                .map(AppliedChange::ref)
                                .toList(),
                        applied.version());
                yield MissingPluginWarnings.warn(
                        view, plan, SchemaWireCodec.applied(plan, consequences, applied));
            }
            case MetadataOutcome.Rejected rejected ->
                    throw SchemaWireCodec.rejected(placed(rejected.problems(), plan));
            case MetadataOutcome.NodeAccepted _,
                    MetadataOutcome.EstablishedReported _,
                    MetadataOutcome.ProducerIdsAllocated _,
                    MetadataOutcome.PurgesConfirmed _,
                    MetadataOutcome.NodeRegistered _,
                    MetadataOutcome.NodesDown _,
                    MetadataOutcome.NodeUpdated _,
                    MetadataOutcome.NodeGone _,
                    MetadataOutcome.TermsStarted _,
                    MetadataOutcome.LearnersSet _,
                    MetadataOutcome.CaughtUpReported _,
                    MetadataOutcome.LevelRaised _,
                    MetadataOutcome.AccessChanged _,
                    MetadataOutcome.RecoveryForced _ ->
                    throw new IllegalStateException("a change set was answered with " + outcome);
        };
    }

    /**
     * Keeps the name of a pipeline out of the controller's log while older nodes, which could not
     * read even a refused command, may be members.
     */
    private static void requireReadable(MetadataView view, ChangeSet changes, Plan plan)
            throws RequestFailure {
        boolean namesPipeline =
                Stream.of(
                                changes.objects().stream().map(DesiredObject::ref),
                                changes.deletes().stream(),
                                changes.options().allowDataLoss().stream())
                        .flatMap(refs -> refs)
                        .anyMatch(ref -> ref.kind() == Kind.PIPELINE);
        if (namesPipeline && view.featureLevel() < FeatureLevel.PIPELINES) {
            throw SchemaWireCodec.rejected(
                    plan.problems().isEmpty()
                            ? List.of(
                                    Problem.of(
                                            ProblemCode.NOT_AVAILABLE_YET,
                                            "pipelines need feature level "
                                                    + FeatureLevel.PIPELINES,
                                            "raise the level with: hadron cluster upgrade"))
                            : plan.problems());
        }
    }

    /**
     * Gives problems the lines of their fields. The cluster controller knows only the first line of
     * each document.
     */
    private static List<Problem> placed(List<Problem> problems, Plan plan) {
        Map<String, Problem> local = new HashMap<>();
        plan.problems().forEach(problem -> local.putIfAbsent(problem.message(), problem));
        return problems.stream()
                .map(problem ->
                        Objects.requireNonNullElse(local.remove(problem.message()), problem))
                .toList();
    }

    private MetadataCommand.ApplyChangeSet command(ChangeSet changes) {
        return MetadataCommand.ApplyChangeSet.of(changes, sight.time().millis());
    }

    GetResponse get(GetRequest request, Guard guard) {
        return get(metadata.get(), request, guard);
    }

    GetResponse get(MetadataView view, GetRequest request, Guard guard) {
        GetResponse.Builder response = GetResponse.newBuilder();

        List<String> kinds = List.of(request.getKind().split(",", Kind.values().length));
        Set<String> namedConfigs = new HashSet<>();
        Predicate<SchemaObject.StreamInfo> growing = ReplicaGrowth.growing(view);
        for (SchemaObject object : view.objects()) {
            if (!isListed(object, request)) {
                continue;
            }
            ObjectRef ref = object.ref();
            String namespace = ref.kind() == Kind.NAMESPACE ? ref.name() : ref.namespace();
            boolean hidden =
                    namespace.equals(NamespaceName.SYSTEM.value())
                            && request.getNamespace().isEmpty();
            // The right comes first, or the time would tell whether a hidden name exists.
            if (!hidden
                    && (request.getKind().isEmpty() || kinds.contains(ref.kind().text()))
                    && guard.shows(object)
                    && (ref.kind().isClusterWide() || matches(request.getNamespace(), namespace))
                    && matches(request.getName(), ref.name())
                    && (!request.getHazardous() || isHazardous(object, namedConfigs))) {
                response.addObjects(
                        info(new Redaction(guard).of(object), view.featureLevel(), growing));
            }
        }
        return response.build();
    }

    /** Drops owned objects early, unless one is asked for. Workers poll, and each job owns five. */
    private static boolean isListed(QualifiedName name, GetRequest request) {
        String asked = request.getName();
        return !name.name().isOwned()
                || (Owned.SHARED.contains(asked)
                        ? name.name().value().equals(asked)
                        : asked.contains("~"));
    }

    private static boolean isListed(SchemaObject object, GetRequest request) {
        return switch (object) {
            case SchemaObject.StreamInfo stream -> isListed(stream.name(), request);
            case SchemaObject.GroupInfo group -> isListed(group.name(), request);
            // Only on request: released programs expect every other kind to have a namespace.
            case SchemaObject _ ->
                    !object.spec().kind().isClusterWide() || !request.getKind().isEmpty();
        };
    }

    /** One stream stands for all in its namespace that have the same ignored config. */
    private static boolean isHazardous(SchemaObject object, Set<String> namedConfigs) {
        if (!(object instanceof SchemaObject.StreamInfo stream)) {
            return true;
        }
        boolean first = false;
        for (String config : IgnoredConfigs.of(stream.meta().labels().values()).keySet()) {
            first |= namedConfigs.add(stream.name().namespace() + "/" + config);
        }
        return first
                || !stream.copy().leftBehind().isEmpty()
                || !StreamHazard.of(stream.spec(), stream.meta().labels()).isEmpty();
    }

    private static boolean matches(String wanted, String found) {
        return wanted.isEmpty() || wanted.equals(found);
    }

    DescribeResponse describe(ObjectRef ref) throws RequestFailure, InterruptedException {
        SchemaObject object = metadata.get().object(ref);
        if (object == null) {
            throw new RequestFailure(ErrorCode.UNKNOWN_OBJECT, "there is no " + ref);
        }
        DescribeResponse.Builder response =
                DescribeResponse.newBuilder()
                        .setObject(
                                info(
                                        object,
                                        metadata.get().featureLevel(),
                                        stream -> stream.spec().grows()));
        if (object instanceof SchemaObject.StreamInfo stream) {
            response.addAllPartitions(partitions.of(stream));
        } else if (object instanceof SchemaObject.GroupInfo group) {
            response.setGroup(groups.info(group));
        }
        return response.build();
    }

    /**
     * Workers and the readers of their reports share the cluster's clock. Workers and redrives also
     * need its feature level, and may lack the right to view the cluster.
     */
    private String times(SchemaObject object, int level) {
        if (Owned.SHARED.contains(object.ref().name())) {
            return "{\"nowMs\":" + sight.time().millis() + "}";
        }
        if (object.ref().kind() == Kind.GROUP || object.ref().kind() == Kind.PIPELINE) {
            return "{\"featureLevel\":" + level + "}";
        }
        return object.ref().kind().isWork()
                ? "{\"createdMs\":" + object.meta().createdMs() + ",\"featureLevel\":" + level + "}"
                : "";
    }

    /** The facts about a present or former mirror that its document lacks. */
    private static @Nullable JsonText facts(SchemaObject.StreamInfo stream, int level) {
        if (stream.spec().mirror() instanceof MirrorSpec.Linked) {
            return new JsonText()
                    .put("partitions", stream.spec().partitions())
                    .put("maxRecordBytes", stream.spec().maxRecordSize().bytes())
                    .put("followsAll", MirrorRules.followsAll(level, stream))
                    .put("leftBehind", stream.copy().leftBehind());
        }
        return switch (stream.copy().promotedFrom()) {
            case null -> null;
            case MirrorSpec.Linked source when source.fromKafka() ->
                    new JsonText()
                            .put("promotedFrom", source.link())
                            .put("promotedTopic", source.sourceName())
                            .putTexts(
                                    "promotedEnds",
                                    stream.copy().promotedEnds().stream()
                                            .map(String::valueOf)
                                            .toList());
            case MirrorSpec.Linked source -> new JsonText().put("promotedFrom", source.link());
            case MirrorSpec.Restored(String tag) -> new JsonText().put("restoredFrom", tag);
        };
    }

    private ObjectInfo info(
            SchemaObject object, int level, Predicate<SchemaObject.StreamInfo> growing) {
        Managed managed = object.meta().managed();
        JsonText facts =
                switch (object) {
                    case SchemaObject.StreamInfo stream when growing.test(stream) ->
                            Objects.requireNonNullElseGet(facts(stream, level), JsonText::new)
                                    .put("growsFrom", stream.spec().replicas());
                    case SchemaObject.StreamInfo stream -> facts(stream, level);
                    // A backup saves the pause with the document.
                    case SchemaObject.ScheduleInfo schedule when schedule.paused() ->
                            new JsonText().put("paused", true);
                    case SchemaObject _ -> null;
                };
        return ObjectInfo.newBuilder()
                .setRef(SchemaWireCodec.ref(object.ref()))
                .setId(BuiltInRoles.contains(object.ref()) ? 0 : object.id().value())
                .setRevision(object.meta().revision())
                .setYaml(DdlRenderer.yaml(object))
                .setJson(facts == null ? times(object, level) : facts.toString())
                .setBranch(managed == null ? "" : managed.branch())
                .setBranchRevision(managed == null ? 0 : managed.revision())
                .build();
    }
}
