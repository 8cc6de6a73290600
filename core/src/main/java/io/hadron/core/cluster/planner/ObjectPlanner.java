package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.placement.Drains;
import io.hadron.core.cluster.placement.Placement;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.IssuerInfo;
import io.hadron.core.model.SchemaObject.LinkInfo;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.RoleInfo;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.Skips;
import io.hadron.core.model.SourceHold;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkDefaults;
import io.hadron.core.model.WorkSpec;
import io.hadron.core.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Plans the change of one object: the changed fields, the data that would be lost, and whether the
 * deployment may change the object.
 */
final class ObjectPlanner {

    private final MetadataView state;
    private final PluginIndex plugins;
    private final ChangeSet.Options options;
    private final List<Problem> problems;

    ObjectPlanner(MetadataView state, ChangeSet.Options options, List<Problem> problems) {
        this.state = state;
        this.plugins = new PluginIndex(state);
        this.options = options;
        this.problems = problems;
    }

    PlannedChange plan(DesiredObject wish) {
        SchemaObject now = state.object(wish.ref());
        for (LevelNeed need : DocumentLevels.above(state.featureLevel(), wish)) {
            problem(
                    ProblemCode.NOT_AVAILABLE_YET,
                    wish.origin().of(need.field()),
                    wish.ref() + ": " + need.text(),
                    "raise the level with: hadron cluster upgrade");
        }
        MirrorRules.removal(wish, now).ifPresent(problems::add);
        Target target =
                switch (wish.spec()) {
                    case StreamSpec stream -> streamTarget(wish, stream, (StreamInfo) now);
                    case WorkSpec work -> workTarget(wish, work, (WorkInfo) now);
                    case Spec complete -> new Target(wish.labels(), complete);
                };
        if (wish.spec() instanceof PipelineSpec pipeline) {
            problems.addAll(StageRules.problems(wish, pipeline));
        }
        return now == null ? create(wish, target) : change(wish, now, target);
    }

    Optional<PlannedChange> planDelete(ObjectRef ref) {
        SchemaObject now = state.object(ref);
        if (now == null) {
            problem(
                    ProblemCode.UNKNOWN_OBJECT,
                    Place.NONE,
                    ref + " does not exist",
                    "list the objects with: hadron get"
                            + (ref.kind().isClusterWide()
                                    ? " " + ref.kind().text().toLowerCase(Locale.ROOT) + "s"
                                    : ""));
            return Optional.empty();
        }
        ObjectRef owner = Owned.owner(ref.namespace(), ref.name());
        if (owner != null && !SourceHold.isOfJob(ref)) {
            problem(
                    ProblemCode.PROTECTED,
                    Place.NONE,
                    ref + " belongs to " + owner,
                    "it is deleted with its owner");
            return Optional.empty();
        }
        if (ref.equals(ObjectRef.namespace(NamespaceName.DEFAULT))) {
            problem(
                    ProblemCode.PROTECTED,
                    Place.NONE,
                    "the namespace default cannot be removed",
                    "delete the objects in it instead");
        }
        PlannedChange change =
                new PlannedChange(
                        ref,
                        ChangeAction.DELETE,
                        Target.difference(Target.of(now), null),
                        lossOfDeletion(now),
                        Origin.NONE,
                        null);
        checkChange(now, change);
        return Optional.of(change);
    }

    private PlannedChange create(DesiredObject wish, Target target) {
        List<FieldChange> fields = Target.difference(null, target);
        return new PlannedChange(
                wish.ref(), ChangeAction.CREATE, fields, List.of(), wish.origin(), target);
    }

    private PlannedChange change(DesiredObject wish, SchemaObject now, Target target) {
        List<FieldChange> fields = Target.difference(Target.of(now), target, state.featureLevel());
        boolean replace =
                needsReplacing(now.spec(), target.spec())
                        || (target.spec().follows() && !now.spec().follows());
        ChangeAction action =
                fields.isEmpty()
                        ? ChangeAction.NONE
                        : replace ? ChangeAction.REPLACE : ChangeAction.CHANGE;
        List<String> losses =
                new ArrayList<>(
                        replace ? lossOfReplacement(now, target) : lossOfChange(now, target));
        losses.addAll(MirrorRules.losses(now, target));
        PlannedChange change =
                new PlannedChange(wish.ref(), action, fields, losses, wish.origin(), target);
        if (action != ChangeAction.NONE) {
            checkChange(now, change);
        }
        return change;
    }

    private static boolean needsReplacing(Spec now, Spec next) {
        return switch (next) {
            case NamespaceSpec _, RoleSpec _, IssuerSpec _, LinkSpec _ -> false;
            case WorkSpec work -> WorkChanges.startsAfresh((WorkSpec) now, work);
            case StreamSpec stream ->
                    idKind((StreamSpec) now) != idKind(stream)
                            || MirrorRules.replaces(((StreamSpec) now).mirror(), stream.mirror());
            case GroupSpec group -> !((GroupSpec) now).stream().equals(group.stream());
            case ScheduleSpec schedule -> !((ScheduleSpec) now).stream().equals(schedule.stream());
            case PipelineSpec pipeline -> !((PipelineSpec) now).input().equals(pipeline.input());
        };
    }

    private static Dedupe.@Nullable IdKind idKind(StreamSpec spec) {
        return spec.dedupe() == null ? null : spec.dedupe().ids();
    }

    private void checkChange(SchemaObject now, PlannedChange change) {
        Problem refusal = Ownership.refusal(change.ref(), now.meta(), change.place(), options);
        if (refusal != null && !WorkChanges.isReset(now, change.target(), options)) {
            problems.add(refusal);
        }
        if (!change.losses().isEmpty() && !options.allowDataLoss().contains(change.ref())) {
            problem(
                    ProblemCode.DATA_LOSS_NOT_ALLOWED,
                    change.place(),
                    change.ref() + ": " + String.join("; ", change.losses()),
                    "to accept that: --allow-data-loss " + change.ref());
        }
    }

    private Target streamTarget(
            DesiredObject wish, StreamSpec given, @Nullable StreamInfo existing) {
        // A stream of another type or origin is replaced, and inherits nothing.
        StreamInfo now =
                existing != null
                                && existing.spec().type() == given.type()
                                && !MirrorRules.replaces(existing.spec().mirror(), given.mirror())
                        ? existing
                        : null;
        int nodes = Placement.usable(state);
        StreamSpec spec = wish.omitted().fill(given, now == null ? blank(wish) : now.spec());
        spec = MirrorRules.followed(wish, now, spec, problems);
        StreamSpec before = now == null ? null : now.spec();
        spec =
                CompactionRules.remembered(
                        before, OffsetRules.settled(wish, before, spec, problems));
        problems.addAll(CompactionRules.problems(wish, before, spec, state.featureLevel()));
        new TierRules(state, wish, problems).check(now, spec.retention());
        checkNodes(wish, before, spec, nodes);
        if (now != null) {
            checkStreamChange(wish, now.spec(), spec);
        }
        return new Target(wish.labels(), spec);
    }

    /** Returns the counts of a new stream. Hadron's own streams follow the cluster for ever. */
    private StreamSpec blank(DesiredObject wish) {
        StreamSpec usual = StreamDefaults.USUAL.withReplicas(state, StreamSpec.standard());
        return SystemStreams.isOwn(wish.name()) ? usual.withReplicas(usual.replicas()) : usual;
    }

    private void checkStreamChange(DesiredObject wish, StreamSpec now, StreamSpec next) {
        if (next.partitions() < now.partitions()) {
            problem(
                    ProblemCode.PARTITIONS_ONLY_GROW,
                    wish.origin().of("spec.partitions"),
                    wish.ref()
                            + " has "
                            + now.partitions()
                            + " partitions and cannot have "
                            + next.partitions(),
                    "keep the number or raise it; for fewer, make a new stream");
        }
    }

    /**
     * Checks that there are enough nodes for new replicas. An unchanged stream is not checked,
     * since its nodes may have been removed.
     */
    private void checkNodes(
            DesiredObject wish, @Nullable StreamSpec now, StreamSpec next, int nodes) {
        boolean more = now == null || next.replicas() > now.replicas();
        boolean placed = now == null || next.partitions() > now.partitions();
        int up = Placement.usableNow(state);
        if (more && next.replicas() > nodes) {
            problem(
                    ProblemCode.TOO_FEW_NODES,
                    wish.origin().of("spec.replicas"),
                    wish.ref()
                            + " asks for "
                            + Plural.of(next.replicas(), "replica")
                            + ", there is room for "
                            + nodes
                            + Drains.withheld(state),
                    now == null && nodes > 0
                            ? "leave replicas out to get as many as possible, or add nodes"
                            : "add nodes first, or uncordon some; a node holds one replica at most");
        } else if (placed && up < (now == null ? GroupPair.majority(next.replicas()) : 1)) {
            problem(
                    ProblemCode.TOO_FEW_NODES,
                    wish.origin().of("spec.replicas"),
                    wish.ref()
                            + " asks for "
                            + Plural.of(next.replicas(), "replica")
                            + ", and only "
                            + up
                            + " of the nodes that may hold one are up"
                            + Drains.withheld(state),
                    "bring nodes back, so that a majority of the replicas is up");
        }
    }

    private Target workTarget(DesiredObject wish, WorkSpec given, @Nullable WorkInfo now) {
        WorkSpec spec =
                WorkDefaults.resolve(
                        state.featureLevel(),
                        now == null ? null : now.spec(),
                        WorkChanges.resolve(plugins, wish.ref(), given, now));
        if (now != null
                && spec.kind() == Kind.JOB
                && now.spec().restore() == null
                && !spec.equals(now.spec())) {
            problem(
                    ProblemCode.ALREADY_EXISTS,
                    wish.origin().of("metadata.name"),
                    wish.ref() + " exists, and a job cannot be changed",
                    "choose another name, or first: hadron delete "
                            + wish.ref()
                            + " --allow-data-loss");
            return Target.of(now);
        }
        for (String order : List.of("reset", Skips.FIELD)) {
            if (now != null && WorkChanges.isOutdated(now, wish.labels(), given, order)) {
                problem(
                        ProblemCode.STALE_REVISION,
                        wish.origin().of("spec." + order),
                        wish.ref() + " differs from the document that " + order + "s it",
                        "repeat hadron connector "
                                + order
                                + ", or remove spec."
                                + order
                                + " from the file");
                return Target.of(now);
            }
        }
        return new Target(wish.labels(), spec);
    }

    private List<String> lossOfChange(SchemaObject now, Target target) {
        List<String> losses = new ArrayList<>();
        if (now instanceof StreamInfo stream && target instanceof Target(_, StreamSpec next)) {
            if (stream.spec().retention().losesDataWhenChangedTo(next.retention())) {
                losses.add("records beyond the shorter retention are lost");
            }
            losses.addAll(CompactionRules.losses(stream.spec(), next, state.featureLevel()));
            Dedupe before = stream.spec().dedupe();
            Dedupe after = next.dedupe();
            if (before != null
                    && after != null
                    && (after.horizon().compareTo(before.horizon()) < 0
                            || after.maxIds() < before.maxIds())) {
                losses.add("ids beyond the shorter horizon are forgotten");
            }
        }
        return losses;
    }

    private List<String> lossOfReplacement(SchemaObject now, Target target) {
        return now.spec() instanceof StreamSpec before
                        && target.spec() instanceof StreamSpec after
                        && idKind(before) != idKind(after)
                ? List.of(
                        "all records of the stream are lost, since a change of spec.type or spec.dedupe.ids replaces it")
                : lossOfDeletion(now);
    }

    private List<String> lossOfDeletion(SchemaObject now) {
        return switch (now) {
            case NamespaceInfo _, RoleInfo _, IssuerInfo _, LinkInfo _, ScheduleInfo _ -> List.of();
            case StreamInfo stream -> List.of("all records of the stream are lost");
            case GroupInfo group ->
                    List.of(
                            "the group's progress on "
                                    + group.spec().stream()
                                    + (LetterStreams.of(state, group) == null
                                            ? " is lost"
                                            : " and its dead letters are lost"));
            case WorkInfo work -> WorkChanges.lossOfDeletion(work.spec());
            case PipelineInfo _ ->
                    List.of("the pipeline's open instances and its history are lost");
        };
    }

    private void problem(ProblemCode code, Place place, String message, String advice) {
        problems.add(new Problem(code, place, message, advice));
    }
}
