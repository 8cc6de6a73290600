package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.planner.LetterStreams;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SchemaObject.WorkInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Turns mirrors and their following groups, pipelines, schedules and connectors into ordinary
 * objects.
 */
final class PromotionApplier {
    private final MetadataState state;
    private final MetadataEditor editor;
    private final MirrorCommand.Promote command;
    private final SortedMap<QualifiedName, StreamInfo> mirrors = new TreeMap<>();
    private final SortedMap<ObjectId, List<Long>> checkedEnds = new TreeMap<>();
    private final List<String> audited = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private final List<AppliedChange> changed = new ArrayList<>();

    PromotionApplier(MetadataState state, MetadataEditor editor, MirrorCommand.Promote command) {
        this.state = state;
        this.editor = editor;
        this.command = command;
    }

    MetadataOutcome apply() {
        command.streams().forEach(this::select);
        List<WorkInfo> connectors = PromotedConnectors.of(state, mirrors.keySet(), problems);
        connectors.stream()
                .flatMap(connector -> PromotedConnectors.mirrors(state, connector))
                .forEach(mirror -> mirrors.put(mirror.name(), mirror));
        List.copyOf(mirrors.values()).stream()
                .flatMap(mirror -> LetterStreams.ofGroupsOn(state, mirror))
                .filter(letters -> letters.spec().isMirror())
                .forEach(letters -> mirrors.put(letters.name(), letters));
        mirrors.values().forEach(mirror -> state.groupsOf(mirror.id()).forEach(this::checkLetters));
        List<PipelineInfo> following =
                state.pipelines().stream().filter(PipelineInfo::mirror).toList();
        following.forEach(this::checkOutputs);
        if (!problems.isEmpty()) {
            return new MetadataOutcome.Rejected(problems);
        }
        GroupEdits terms = new GroupEdits(editor);
        mirrors.values().forEach(mirror -> promote(mirror, following, terms));
        List.copyOf(state.schedules()).forEach(this::start);
        for (WorkInfo connector : connectors) {
            WorkInfo local = PromotedConnectors.local(connector, command.timeMs());
            editor.put(local);
            changed.add(AppliedChange.changed(local));
        }
        terms.emit();
        if (!mirrors.isEmpty()) {
            ObjectApplier.addSourceHolds(editor, command.timeMs());
            // The objects had the ordering of their source, which may lack the default.
            for (AppliedChange ordered : new KeyOrderApplier(editor, command.timeMs()).apply()) {
                changed.replaceAll(change -> change.ref().equals(ordered.ref()) ? ordered : change);
            }
            editor.put(
                    new AuditRecord(
                            editor.version(),
                            command.timeMs(),
                            command.forced()
                                    ? AuditRecord.Action.FORCED_PROMOTION
                                    : AuditRecord.Action.PROMOTION,
                            "promoted " + String.join("; ", audited),
                            ""));
        }
        return new RequestMemory(state, editor).conclude(changed, command.timeMs());
    }

    private void select(MirrorCommand.Promoted checked) {
        StreamInfo stream = state.stream(checked.stream());
        if (stream == null) {
            outdated("the mirror with the id " + checked.stream() + " was deleted or replaced");
            return;
        }
        MirrorSpec origin = stream.spec().mirror();
        if (origin == null) {
            if (stream.copy().promotedFrom() == null) {
                problems.add(
                        Problem.of(
                                ProblemCode.INVALID_VALUE,
                                stream.ref() + " is no mirror",
                                "leave it out"));
            }
        } else if (checked.revision() != 0 && checked.revision() != stream.meta().revision()) {
            outdated(stream.ref() + " has changed since it was checked");
        } else if (mirrors.put(stream.name(), stream) == null) {
            checkedEnds.put(stream.id(), checked.ends());
            audited.add(stream.name() + " (from " + origin.source() + ")" + ends(checked.ends()));
        }
    }

    private static String ends(List<Long> ends) {
        StringBuilder text = new StringBuilder(ends.isEmpty() ? "" : " at the ends");
        for (int partition = 0; partition < ends.size(); partition++) {
            long end = ends.get(partition);
            text.append(' ')
                    .append(partition)
                    .append(':')
                    .append(end < 0 ? "unknown" : Long.toString(end));
        }
        return text.toString();
    }

    private void checkLetters(GroupInfo group) {
        ObjectName name = group.spec().deadLetter();
        StreamInfo letters = name == null ? null : state.stream(group.name().sibling(name));
        if (letters != null && letters.spec().isMirror() && !mirrors.containsKey(letters.name())) {
            problems.add(
                    Problem.of(
                            ProblemCode.IN_USE,
                            group.ref()
                                    + " would write its dead letters into the mirror "
                                    + letters.name(),
                            "promote " + letters.name() + " too"));
        }
    }

    /**
     * The copied state counts outputs as placed, so their streams must follow for exactly as long.
     */
    private void checkOutputs(PipelineInfo pipeline) {
        QualifiedName input = pipeline.name().sibling(pipeline.spec().input());
        Set<QualifiedName> targets = pipeline.spec().targets(pipeline.name());
        for (ObjectName callee : pipeline.spec().callees()) {
            PipelineInfo child = state.pipeline(pipeline.name().sibling(callee));
            if (child != null) {
                targets.add(child.name().sibling(child.spec().input()));
            }
        }
        for (QualifiedName name : targets) {
            StreamInfo output = state.stream(name);
            if (output != null
                    && output.spec().isMirror()
                    && mirrors.containsKey(name) != mirrors.containsKey(input)) {
                problems.add(
                        Problem.of(
                                ProblemCode.IN_USE,
                                pipeline.ref() + " would be separated from its output " + name,
                                "promote " + (mirrors.containsKey(input) ? name : input) + " too"));
            }
        }
    }

    private void start(ScheduleInfo schedule) {
        StreamInfo mirror = mirrors.get(schedule.name().sibling(schedule.spec().stream()));
        if (mirror == null) {
            return;
        }
        boolean holds = lossAtMs(mirror) > 0 && !schedule.paused();
        ScheduleInfo local = holds ? schedule.heldSince(lossAtMs(mirror)) : schedule;
        if (schedule.spec().mirror()) {
            local =
                    local.changed(
                            local.meta().revised(command.timeMs()), local.spec().withMirror(false));
        }
        if (!local.equals(schedule)) {
            store(local, new MetadataEvent.ScheduleChanged(local));
        }
    }

    /** Returns the time of this command if the mirror may lack later events, and else 0. */
    private long lossAtMs(StreamInfo mirror) {
        boolean loses = command.forced() || mirror.spec().mirror() instanceof MirrorSpec.Restored;
        return loses && state.featureLevel() >= FeatureLevel.SAFE_DEFAULTS
                ? Math.max(1, command.timeMs())
                : 0;
    }

    private void promote(StreamInfo mirror, List<PipelineInfo> allFollowing, GroupEdits terms) {
        List<PipelineInfo> pipelines =
                allFollowing.stream()
                        .filter(pipeline -> pipeline.streamId().equals(mirror.id()))
                        .toList();
        List<GroupInfo> following =
                state.groupsOf(mirror.id()).stream()
                        .filter(group -> group.spec().mirror())
                        .toList();
        StreamInfo stream =
                new StreamInfo(
                        mirror.meta().revised(command.timeMs()),
                        mirror.name(),
                        mirror.spec().withMirror(null),
                        MirrorState.promoted(
                                Objects.requireNonNull(mirror.spec().mirror()),
                                Stream.<SchemaObject>concat(following.stream(), pipelines.stream())
                                        .map(SchemaObject::id)
                                        .toList(),
                                checkedEnds.getOrDefault(mirror.id(), List.of()),
                                lossAtMs(mirror)),
                        mirror.tier());
        store(stream, new MetadataEvent.StreamChanged(stream));
        for (GroupInfo group : following) {
            GroupInfo local =
                    new GroupInfo(
                            group.meta().revised(command.timeMs()),
                            group.name(),
                            stream.id(),
                            group.spec().withMirror(false));
            store(local, new MetadataEvent.GroupChanged(local));
        }
        for (PipelineInfo pipeline : pipelines) {
            PipelineInfo local =
                    new PipelineInfo(
                            pipeline.meta().revised(command.timeMs()),
                            pipeline.name(),
                            stream.id(),
                            pipeline.spec().withMirror(false));
            store(local, new MetadataEvent.PipelineChanged(local));
        }
        for (ControlGroup data : state.controlGroupsOf(ControlGroupKind.SPC, stream.id())) {
            terms.start(
                    Objects.requireNonNull(editor.pair(data.id())),
                    data.leader(),
                    data.replicas(),
                    data.learners());
        }
    }

    private void store(SchemaObject object, MetadataEvent event) {
        editor.put(object);
        editor.emit(event);
        changed.add(AppliedChange.changed(object));
    }

    private void outdated(String message) {
        problems.add(Problem.of(ProblemCode.STATE_CHANGED, message, "run the command again"));
    }
}
