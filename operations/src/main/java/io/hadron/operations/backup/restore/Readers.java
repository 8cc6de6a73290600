package io.hadron.operations.backup.restore;

import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.progress.ProgressRow;
import io.hadron.core.fields.PipelineFields;
import io.hadron.core.fields.StageFields;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Kind;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.Owned;
import io.hadron.ddl.SpecView;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.BadFile;
import io.hadron.operations.backup.format.SavedPartition;
import io.hadron.operations.backup.format.SavedPoint;
import io.hadron.operations.backup.format.SavedProgress;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives groups, pipelines, connectors and jobs their progress and their pauses. */
final class Readers {
    private final Call call;
    private final ClusterObjects cluster;
    private final Map<Long, List<SavedProgress>> byStream;
    private final boolean hasState;
    private final SavedPipelines pipelines;

    /** The cluster pauses pipelines and schedules when their streams become writable. */
    private final boolean holds;

    Readers(
            Call call,
            ClusterObjects cluster,
            List<SavedProgress> progress,
            boolean hasState,
            SavedPipelines pipelines) {
        this.hasState = hasState;
        this.pipelines = pipelines;
        this.call = call;
        this.holds = call.admin().status().featureLevel() >= FeatureLevel.SAFE_DEFAULTS;
        this.cluster = cluster;
        this.byStream =
                progress.stream()
                        .collect(Collectors.groupingBy(saved -> saved.partition().stream()));
    }

    /** Refuses progress and proofs that could not be installed. */
    static void check(SavedPoint point) {
        try {
            point.contents().progress().forEach(saved -> row(saved, saved.name()));
            point.contents()
                    .streams()
                    .forEach(stream -> stream.partitions().forEach(SavedPartition::continuity));
        } catch (IllegalArgumentException e) {
            throw BadFile.damaged(point.manifest().packs().getLast().file(), e.getMessage());
        }
    }

    /** Installs the progress on a stream, and returns warnings. */
    List<String> install(Mirror mirror) {
        if (mirror.saved() == null) {
            return List.of();
        }
        String namespace = Draft.stream(mirror.name()).namespace();
        List<ProgressRow> rows = new ArrayList<>();
        for (SavedProgress saved : byStream.getOrDefault(mirror.saved().id(), List.of())) {
            String name =
                    switch (saved.owner()) {
                        case KAFKA_GROUP -> saved.name();
                        case GROUP -> stagedName(new ObjectRef("Group", namespace, saved.name()));
                        case SCHEDULE ->
                                stagedName(new ObjectRef("Schedule", namespace, saved.name()));
                        case PIPELINE ->
                                stagedName(new ObjectRef("Pipeline", namespace, saved.name()));
                    };
            if (name != null) {
                rows.add(row(saved, name));
            }
        }
        return rows.isEmpty()
                ? List.of()
                : ClientTools.of(call.admin()).progress().install(mirror.name(), rows);
    }

    /** Returns null for an object that this restore leaves out. */
    private @Nullable String stagedName(ObjectRef saved) {
        Owned part = Owned.part(saved.name());
        if (part == null) {
            // Only the letters of a staged group are restored, so their marks are wanted too.
            return OwnLetters.isName(saved.name()) || cluster.isStaged(saved) ? saved.name() : null;
        }
        ObjectRef owner = OwnedStreams.owner(saved.namespace(), saved.name());
        return cluster.isStaged(owner)
                ? part.nameFor(
                        Kind.of(owner.kind()).orElseThrow(), owner.name(), cluster.get(owner).id())
                : null;
    }

    private static ProgressRow row(SavedProgress saved, String name) {
        return ProgressRow.of(
                saved.partition().partition(),
                ProgressRow.Owner.valueOf(saved.owner().name()),
                name,
                saved.head(),
                saved.unfinished().bounds(),
                saved.metadata());
    }

    /** Connectors and jobs are always paused: a trial restore must not act on the outside world. */
    void pause(Draft draft) {
        if (draft.is("Connector", "Job")) {
            Document staged = Documents.of(cluster.get(draft.ref()));
            Stream.of(staged.owned(Owned.TASKS), staged.group())
                    .distinct()
                    .forEach(this::pauseGroup);
        } else if (draft.paused() && draft.is("Group")) {
            pauseGroup(draft.name());
        } else if (draft.is("Pipeline")
                && (holds || draft.paused())
                && pipelines.of(draft).isEmpty()) {
            call.admin().pipelines().pause(draft.name());
        }
    }

    private void pauseGroup(String group) {
        GroupInfo state = call.admin().pause(group);
        if (!state.isComplete()) {
            throw new OperationFailure(
                    FailureKind.UNAVAILABLE,
                    "the group " + group + " could not be paused",
                    "check hadron cluster status");
        }
    }

    private static boolean findsByKey(SpecView pipeline) {
        return pipeline.is(PipelineFields.UNIQUE, true)
                || pipeline.has(PipelineFields.CANCEL_ON)
                || pipeline.items(PipelineFields.STAGES).stream()
                        .anyMatch(stage -> stage.has(StageFields.AWAIT_TYPES));
    }

    /** Returns what the operator must know about a restored object. */
    Stream<String> warnings(Draft draft) {
        return Stream.concat(Stream.ofNullable(lack(draft)), Stream.ofNullable(pauseOf(draft)));
    }

    private @Nullable String lack(Draft draft) {
        if (draft.is("Pipeline") && pipelines.of(draft).isEmpty()) {
            return findsByKey(draft.spec())
                    ? draft.ref()
                            + " has no saved ids of triggers, early events, or events that came through other partitions. Repeat no trigger from before the point, and send the approvals and cancels of open instances again"
                    : draft.ref()
                            + " has no saved state: its open instances start again at their first stage";
        }
        return draft.is("Schedule") && !hasState
                ? draft.ref()
                        + " starts afresh: its times between the point and the restore get no event"
                : null;
    }

    private @Nullable String pauseOf(Draft draft) {
        String paused =
                draft.ref()
                        + (draft.paused() ? " is paused, as it was at the point" : " is paused");
        return switch (draft.ref().kind()) {
            case "Connector" ->
                    draft.ref()
                            + " is paused. "
                            + (draft.isSource() && !hasState
                                    ? "A source has no saved checkpoints: it starts afresh, and may publish input again"
                                    : "It repeats its work since the point")
                            + ". To start it: hadron connector resume "
                            + draft.name();
            case String kind when kind.equals("Pipeline") && holds ->
                    paused
                            + ". Publish its lost events again, since a wait whose time has passed parks its instance. A lost trigger gets new idempotency keys, so first check whether its work was done. To start it: hadron pipeline resume "
                            + draft.name();
            case String kind when kind.equals("Schedule") && (holds || draft.paused()) ->
                    paused + ". To start it: hadron schedule resume " + draft.name();
            case "Job" ->
                    draft.ref()
                            + " is paused, unless it had ended. To go on: hadron group resume "
                            + Documents.of(cluster.get(draft.ref())).owned(Owned.TASKS);
            default -> draft.paused() ? paused : null;
        };
    }
}
