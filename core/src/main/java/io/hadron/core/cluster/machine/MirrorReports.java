package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.planner.MirrorGrowth;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Kind;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.MirrorState.Part;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectMeta;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OffsetKind;
import io.hadron.core.model.Owned;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores the notes of one report. Each mirror is written once, and one mirror's obstacle holds up
 * no other.
 */
final class MirrorReports {
    /**
     * A mirror that keeps losing offsets must not push the records of operators out of the audit.
     */
    static final int MAX_AUDITED = 100;

    private static final int MAX_FINDINGS = 50;

    private final MetadataState state;
    private final MetadataEditor editor;
    private final MirrorCommand.Report report;
    private final PartitionApplier partitions;
    private final MirrorGrowth growth;
    private final List<AppliedChange> changed = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();

    MirrorReports(MetadataState state, MetadataEditor editor, MirrorCommand.Report report) {
        this.state = state;
        this.editor = editor;
        this.report = report;
        this.partitions = new PartitionApplier(state, editor, report.timeMs());
        this.growth = new MirrorGrowth(state);
    }

    MetadataOutcome apply() {
        SortedMap<ObjectId, Draft> drafts = new TreeMap<>();
        for (MirrorCommand.Note note : report.notes()) {
            StreamInfo stream = state.stream(note.stream());
            if (stream != null && takes(stream, note) && stream.copy().epoch() == note.epoch()) {
                drafts.computeIfAbsent(stream.id(), _ -> new Draft(stream)).take(note);
            }
        }
        drafts.values().forEach(Draft::store);
        partitions.finish();
        if (!findings.isEmpty()) {
            audit();
        }
        return new RequestMemory(state, editor).conclude(changed, report.timeMs());
    }

    private static boolean takes(StreamInfo stream, MirrorCommand.Note note) {
        return switch (stream.spec().mirror()) {
            case null -> false;
            case MirrorSpec.Linked _ -> true;
            case MirrorSpec.Restored _ ->
                    note instanceof MirrorCommand.ScheduleCopied
                            || note instanceof MirrorCommand.SourceRestored;
        };
    }

    private void audit() {
        List<AuditRecord> earlier =
                state.audit().stream()
                        .filter(done -> done.action() == AuditRecord.Action.MIRROR_INCOMPLETE)
                        .toList();
        if (earlier.size() >= MAX_AUDITED) {
            editor.remove(new StateEntry.AuditEntry(earlier.getFirst()));
        }
        int more = findings.size() - MAX_FINDINGS;
        String text =
                String.join("; ", findings.stream().limit(MAX_FINDINGS).toList())
                        + (more > 0 ? "; and " + more + " more" : "");
        editor.put(
                new AuditRecord(
                        editor.version(),
                        report.timeMs(),
                        AuditRecord.Action.MIRROR_INCOMPLETE,
                        text,
                        ""));
    }

    /** One mirror while its notes are applied. */
    private final class Draft {
        private final StreamInfo before;
        private final SortedMap<Integer, Part> parts;
        private StreamSpec spec;
        private MirrorState.@Nullable Pin pin;
        private String obstacle;
        private String leftBehind;
        private List<Long> originals;
        private boolean stopped;

        Draft(StreamInfo before) {
            this.before = before;
            this.parts = new TreeMap<>(before.copy().parts());
            this.spec = before.spec();
            this.pin = before.copy().pin();
            this.obstacle = before.copy().obstacle();
            this.leftBehind = before.copy().leftBehind();
            this.originals = before.copy().originals();
        }

        void take(MirrorCommand.Note note) {
            switch (note) {
                case MirrorCommand.Pinned source -> follow(source);
                case MirrorCommand.Stopped end -> {
                    ControlGroup group =
                            state.controlGroup(ControlGroupKind.SPC, before.id(), end.partition());
                    if (group != null && group.term() == end.term()) {
                        stop(end.partition(), end.stop());
                    }
                }
                case MirrorCommand.ScheduleCopied original -> copy(original);
                case MirrorCommand.SourceRestored source -> backdate(source.createdMs());
                case MirrorCommand.LeftBehind left -> {
                    leftBehind = left.text();
                    originals = left.originals();
                }
                case MirrorCommand.Lost lost -> lose(lost.partition(), lost.total());
                case MirrorCommand.Held held ->
                        change(held.partition(), part -> part.withHeldAt(held.atMs()));
                case MirrorCommand.Unproven at ->
                        change(at.partition(), part -> part.withUnprovenAt(at.offset()));
            }
        }

        private void copy(MirrorCommand.ScheduleCopied original) {
            ObjectRef ref = ObjectRef.of(Kind.SCHEDULE, before.name().sibling(original.schedule()));
            if (state.object(ref) instanceof ScheduleInfo now
                    && now.streamId().equals(before.id())
                    && original.partitions() <= before.spec().partitions()
                    && !original.appliedTo(now).equals(now)) {
                PauseApplier.put(editor, original.appliedTo(now));
            }
        }

        private void backdate(long createdMs) {
            if (state.object(Owned.ownerOrSelf(before.ref())) instanceof WorkInfo source
                    && source.meta().createdMs() != createdMs) {
                ObjectMeta now = source.meta();
                ObjectMeta meta =
                        new ObjectMeta(
                                now.id(),
                                now.revision(),
                                now.labels(),
                                now.managed(),
                                createdMs,
                                now.changedMs());
                editor.put(new WorkInfo(meta, source.name(), source.spec()));
            }
        }

        private void change(int partition, UnaryOperator<Part> change) {
            Part part = part(partition);
            if (part != null) {
                parts.put(partition, change.apply(part));
            }
        }

        private void follow(MirrorCommand.Pinned source) {
            if (pin != null && !pin.equals(source.pin())) {
                return;
            }
            if (source.pin().cluster().equals(state.clusterId())
                    && source.pin().stream() == before.id().value()) {
                var itself =
                        new MirrorState.Stop(
                                MirrorState.Reason.SOURCE_GONE,
                                "the link leads to this cluster, so the stream would mirror itself");
                for (int partition = 0; partition < spec.partitions(); partition++) {
                    stop(partition, itself);
                }
                return;
            }
            pin = source.pin();
            spec = spec.withMaxRecordSize(source.maxRecordSize());
            if (state.featureLevel() >= FeatureLevel.FROM_KAFKA) {
                followKind(source.dense());
            }
            if (source.partitions() > spec.partitions()) {
                String refusal =
                        source.obstacle().isEmpty()
                                ? growth.reserve(before, source.partitions() - spec.partitions())
                                : source.obstacle();
                obstacle =
                        refusal == null
                                ? ""
                                : "the mirror cannot get the source's "
                                        + source.partitions()
                                        + " partitions: "
                                        + refusal;
                spec = refusal == null ? spec.withPartitions(source.partitions()) : spec;
            }
        }

        /**
         * A dense source gives a spaced mirror no batch, so only an earlier source can have filled
         * it. The pin goes with that source, but a part stays.
         */
        private void followKind(boolean dense) {
            if (!dense) {
                parts.putIfAbsent(0, Part.NONE);
            } else if (before.copy().epoch() == 0 || parts.isEmpty()) {
                spec = spec.withOffsets(OffsetKind.DENSE);
            }
        }

        private void stop(int partition, MirrorState.Stop stop) {
            Part part = part(partition);
            if (part != null && part.stop() == null) {
                parts.put(partition, part.withStop(stop));
                stopped = true;
                note(partition, "stopped as " + stop.reason().text() + ": " + stop.problem());
            }
        }

        private void lose(int partition, long total) {
            Part part = part(partition);
            if (part != null && total > part.lostOffsets()) {
                parts.put(partition, part.withLostOffsets(total));
                note(
                        partition,
                        "missed "
                                + Plural.of(total - part.lostOffsets(), "offset")
                                + " that its source had deleted (lostOffsets: "
                                + total
                                + ")");
            }
        }

        private void note(int partition, String text) {
            findings.add(before.name() + " partition " + partition + " " + text);
        }

        private @Nullable Part part(int partition) {
            return partition < 0 || partition >= spec.partitions()
                    ? null
                    : parts.getOrDefault(partition, Part.NONE);
        }

        void store() {
            boolean revised = !spec.equals(before.spec());
            StreamInfo next =
                    new StreamInfo(
                            revised ? before.meta().revised(report.timeMs()) : before.meta(),
                            before.name(),
                            spec,
                            new MirrorState(before.copy().epoch(), pin, obstacle, parts)
                                    .withFollowers(leftBehind, originals),
                            before.tier());
            if (!next.equals(before)) {
                editor.put(next);
            }
            if (revised || stopped || !Objects.equals(pin, before.copy().pin())) {
                editor.emit(new MetadataEvent.StreamChanged(next));
            }
            if (revised) {
                partitions.add(next, before.spec().partitions());
                changed.add(AppliedChange.changed(next));
            }
        }
    }
}
