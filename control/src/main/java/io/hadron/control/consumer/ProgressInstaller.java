package io.hadron.control.consumer;

import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.control.schedule.ScheduleCopies;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.consumer.GroupReport;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.GroupProgress;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineProgress;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.KafkaCopiedOffset;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressInstalled;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Installs progress in a partition of a mirror. Members and installs are admitted on one shard by
 * the same metadata, so no install follows a member. Shard thread only.
 *
 * @param epoch of the copy for which a link has read the progress, or {@link #RESTORE}
 */
public record ProgressInstaller(
        ReadablePartition partition, @Nullable ConsumerController controller, long epoch) {
    public static final long RESTORE = -1;

    private static final int RANGE_BYTES = 48;

    /** A group may always take this many ranges, whatever the heap. */
    private static final int FREE_RANGES = 256;

    /** Returns why a group takes no members, seeks and cancellations, or null. */
    public static @Nullable Failure readOnly(MetadataView view, ObjectId id) {
        SchemaObject.GroupInfo group = view.group(id);
        SchemaObject.StreamInfo stream =
                group == null || !group.spec().mirror() ? null : view.stream(group.streamId());
        MirrorSpec mirror = stream == null ? null : stream.spec().mirror();
        if (group == null || stream == null || mirror == null) {
            return null;
        }
        String advice =
                switch (mirror) {
                    case MirrorSpec.Linked linked ->
                            "Use a group of another name, or take over with: hadron link promote "
                                    + linked.link()
                                    + " "
                                    + stream.name();
                    case MirrorSpec.Restored _ ->
                            "Wait for hadron backup restore, or run that command again.";
                };
        return Failures.builder(
                        ErrorCode.READ_ONLY_MIRROR,
                        "the group " + group.name() + " follows the group of " + mirror.source())
                .setAdvice(advice)
                .build();
    }

    /** Replaces the progress of a following group, and answers after the commit. */
    public void group(ProgressEntry entry, Reply<ProgressInstalled> reply) {
        GroupProgress progress = parse(entry, () -> ProgressWire.group(entry), reply);
        QualifiedName name =
                progress == null
                        ? null
                        : parse(
                                entry,
                                () ->
                                        partition
                                                .place()
                                                .name()
                                                .sibling(new ObjectName(entry.getName())),
                                reply);
        ConsumerController leader = name == null ? null : leader(entry, reply);
        if (progress == null || name == null || leader == null) {
            return;
        }
        SchemaObject.GroupInfo group = view().group(name);
        GroupReport report = group == null ? null : leader.machine().report(group.id());
        if (group == null || report == null) {
            reply.fail(ProgressReader.starting(partition, entry.getName()));
        } else if (!group.spec().mirror()) {
            reply.fail(refused("the group " + group.name() + " is local"));
        } else if (!fits(progress, report.heapBytes())) {
            reply.fail(
                    Failures.of(
                            ErrorCode.LIMIT_EXCEEDED,
                            "the unfinished messages of "
                                    + group.name()
                                    + " on "
                                    + partition.place()
                                    + " do not fit the heap; raise HADRON_HEAP"));
        } else {
            boolean trimmed = entry.hasOldest() && entry.getOldest() < partition.firstOffset();
            copyPause(leader, group.id(), entry.getPaused());
            GroupOperations.change(
                    leader,
                    new ConsumerInput.InstallProgress(group.id(), progress),
                    Reply.of(
                            _ ->
                                    reply.answer(
                                            ProgressInstalled.newBuilder()
                                                    .setTrimmed(trimmed)
                                                    .build()),
                            reply::fail));
        }
    }

    /**
     * Copies only changes, so an operator's pause here lasts. The install follows in the log, so
     * its answer covers the pause.
     */
    private void copyPause(ConsumerController leader, ObjectId group, boolean paused) {
        if (epoch != RESTORE
                && view().featureLevel() >= FeatureLevel.SURVIVAL
                && (paused
                        ? leader.leader().pausedAtSource.add(group)
                        : leader.leader().pausedAtSource.remove(group))
                && leader.machine().isPaused(group) != paused) {
            GroupOperations.change(
                    leader,
                    paused ? new ConsumerInput.Pause(group) : new ConsumerInput.Resume(group),
                    Reply.of(_ -> {}, _ -> {}));
        }
    }

    /** Answers with the note that the metadata need for a copied schedule, if they need one. */
    public void schedule(ProgressEntry entry, Reply<Optional<MirrorCommand.Note>> reply) {
        MetadataView view = view();
        SchemaObject.StreamInfo stream = view.stream(partition.place().stream());
        Failure refusal = refusal();
        ScheduleInfo copy =
                view.schedules().stream()
                        .filter(each ->
                                each.streamId().equals(partition.place().stream())
                                        && each.ref().name().equals(entry.getName()))
                        .findAny()
                        .orElse(null);
        if (refusal != null) {
            reply.fail(refusal);
        } else if (stream == null || copy == null) {
            reply.fail(ProgressReader.starting(partition, entry.getName()));
        } else {
            var note =
                    parse(entry, () -> ScheduleCopies.note(entry, copy, stream, partition), reply);
            if (note != null) {
                reply.answer(
                        note.appliedTo(copy).equals(copy) ? Optional.empty() : Optional.of(note));
            }
        }
    }

    /** Installs the tasks of a source, and answers with the note for the source itself. */
    public void source(ProgressEntry entry, Reply<Optional<MirrorCommand.Note>> reply) {
        long createdMs = entry.getDetails().getSourceCreatedMs();
        Optional<MirrorCommand.Note> note =
                Optional.ofNullable(view().stream(partition.place().stream()))
                        .map(tasks ->
                                new MirrorCommand.SourceRestored(
                                        tasks.id(), tasks.copy().epoch(), createdMs));
        group(entry, Reply.of(_ -> reply.answer(note), reply::fail));
    }

    private boolean fits(GroupProgress progress, long heldBytes) {
        long ranges = progress.unfinished().size() + progress.cancelled().count();
        return ranges <= FREE_RANGES
                || ranges * RANGE_BYTES <= heldBytes + partition.heap().backlogRoom(heldBytes);
    }

    /**
     * Replaces the progress of a pipeline whose input is being restored.
     *
     * @param newKeyId a positive random number, for the idempotency keys of later events
     */
    public void pipeline(ProgressEntry entry, long newKeyId, Reply<ProgressInstalled> reply) {
        PipelineProgress progress =
                parse(
                        entry,
                        () ->
                                ProgressWire.pipeline(entry)
                                        .endingAt(partition.log().committedEnd(), newKeyId),
                        reply);
        OffsetRanges instances =
                progress == null
                        ? null
                        : parse(
                                entry,
                                () -> ProgressWire.ranges(entry.getDetails().getInstancesList()),
                                reply);
        if (progress != null && instances != null && leader(entry, reply) != null) {
            new MissingRecords(
                            partition,
                            instances,
                            Reply.of(lost -> restore(entry, progress, lost, reply), reply::fail))
                    .search(0);
        }
    }

    private void restore(
            ProgressEntry entry,
            PipelineProgress progress,
            OffsetRanges lost,
            Reply<ProgressInstalled> reply) {
        ConsumerController leader = leader(entry, reply);
        if (leader == null) {
            return;
        }
        SchemaObject pipeline =
                PipelineTerm.defined(partition).stream()
                        .filter(each -> each.name().name().value().equals(entry.getName()))
                        .findFirst()
                        .orElse(null);
        PipelineTerm term = leader.pipelines();
        PipelineView known =
                term == null || pipeline == null ? null : term.view().pipeline(pipeline.id());
        if (term == null || pipeline == null || known == null) {
            reply.fail(ProgressReader.starting(partition, entry.getName()));
        } else if (epoch != RESTORE || known.counts().started() > 0) {
            reply.fail(refused("the pipeline " + known.name() + " is local"));
        } else {
            term.restore(new PipelineInput.Restore(pipeline.id(), progress, lost.count()));
            leader.afterCommit(
                    ProgressInstalled.newBuilder().addAllLost(ProgressWire.set(lost)).build(),
                    reply);
        }
    }

    /** Moves an offset into the log, since Kafka's consumers leave any other one for the newest. */
    public void kafkaOffset(ProgressEntry entry, Reply<KafkaCopiedOffset> reply) {
        Failure refusal = refusal();
        if (refusal != null) {
            reply.fail(refusal);
            return;
        }
        KafkaOffsets log = new KafkaOffsets(partition);
        long offset =
                entry.getHead() < 0
                        ? -1
                        : Math.clamp(entry.getHead(), log.start(), log.highWatermark());
        reply.answer(
                KafkaCopiedOffset.newBuilder()
                        .setPartition(partition.place().index())
                        .setOffset(offset)
                        .setMetadata(offset == entry.getHead() ? entry.getKafkaMetadata() : "")
                        .build());
    }

    /** Returns the controller if it may install now, and else reports the reason. */
    private @Nullable ConsumerController leader(ProgressEntry entry, Reply<?> reply) {
        Failure refusal = refusal();
        if (refusal != null) {
            reply.fail(refusal);
        } else if (controller == null) {
            reply.fail(ProgressReader.starting(partition, entry.getName()));
        } else if (!controller.isLeading()) {
            reply.fail(controller.notLeading());
        } else {
            return controller;
        }
        return null;
    }

    /** Returns why the partition takes no progress, or null. */
    @Nullable Failure refusal() {
        SchemaObject.StreamInfo stream = view().stream(partition.place().stream());
        if (stream == null || !partition.isServing()) {
            return partition.notServing();
        }
        if (!stream.spec().isMirror()) {
            return refused("the stream is no mirror");
        }
        if (epoch == RESTORE) {
            return stream.spec().mirror() instanceof MirrorSpec.Restored
                    ? null
                    : refused("a link fills the stream");
        }
        return stream.copy().epoch() == epoch
                        && stream.copy().part(partition.place().index()).stop() == null
                ? null
                : refused("the copy has stopped, or has another source");
    }

    private Failure refused(String reason) {
        return Failures.of(
                ErrorCode.IMPORT_REFUSED, partition.place() + " takes no progress: " + reason);
    }

    private MetadataView view() {
        return partition.metadata();
    }

    private static <T> @Nullable T parse(ProgressEntry entry, Supplier<T> parser, Reply<?> reply) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            reply.fail(
                    Failures.of(
                            ErrorCode.INVALID_REQUEST,
                            "the progress of "
                                    + Names.quoted(entry.getName())
                                    + " is malformed: "
                                    + e.getMessage()));
            return null;
        }
    }
}
