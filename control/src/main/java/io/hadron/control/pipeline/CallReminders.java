package io.hadron.control.pipeline;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.pipeline.decide.CallInput;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.NoticeBody;
import io.hadron.core.pipeline.view.PipelineView;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the open calls of one pipeline after a loss: a restore, a promotion, a forced recovery of
 * either input, records that retention has deleted unread, or the deletion of the called pipeline.
 * Shard thread only.
 */
final class CallReminders {
    // Nothing tells a partition of another stream's losses, so it looks, less often while it is
    // quiet.
    private static final long FIRST_LOOK_MS = 2_000;
    private static final long LAST_LOOK_MS = 600_000;
    private static final int INSTANCES_PER_TURN = 256;
    private static final long DAY_MS = 86_400_000;

    /**
     * No instance has this offset, so an answer to it can stand for all calls. Part of the stored
     * format.
     */
    private static final long ALL_CALLS = Long.MAX_VALUE - 1;

    private final ObjectId id;
    private final PipelineWriter writer;
    private long lookedMs = Long.MIN_VALUE / 2;
    private long pauseMs = FIRST_LOOK_MS;
    private @Nullable Walk walk;

    /**
     * The instances below {@code next} have reminded their children.
     *
     * @param known the logged mark when the walk began
     */
    private record Walk(String callee, long known, long mark, long next, long end) {}

    CallReminders(ObjectId id, PipelineWriter writer) {
        this.id = id;
        this.writer = writer;
    }

    /** Returns the time for the next call, or {@link Long#MAX_VALUE}. */
    long run(PipelineView view) {
        if (!view.pipeline.admission.takesCallRecords()) {
            return Long.MAX_VALUE;
        }
        long nowMs = writer.nowMs();
        SortedSet<String> callees = view.pipeline.calls.callees();
        if (callees.stream().anyMatch(callee -> isUrgent(view.pipeline.calls.mark(callee)))) {
            look(view);
        }
        if (walk == null && nowMs >= lookedMs + FIRST_LOOK_MS) {
            pauseMs =
                    nowMs >= lookedMs + pauseMs
                            ? Math.min(2 * pauseMs, LAST_LOOK_MS)
                            : FIRST_LOOK_MS;
            lookedMs = nowMs;
            look(view);
        }
        if (walk != null
                && view.pipeline.notices.size() < INSTANCES_PER_TURN
                && !writer.pace.waits()
                && !writer.view.awaitsOutputs(id)) {
            remind(walk, view);
        }
        return view.counts().open() == 0 || callees.isEmpty()
                ? Long.MAX_VALUE
                : Math.max(nowMs + 1, lookedMs + pauseMs) + (walk == null ? 0 : FIRST_LOOK_MS);
    }

    /** Without a mark a loss would go unnoticed. An even mark says that there was one. */
    private boolean isUrgent(@Nullable Long mark) {
        return mark == null || (mark % 2 == 0 && walk == null);
    }

    /**
     * Tells all callers that records of the input were deleted unread, since any of them may have
     * been a call.
     */
    void announceLoss(PipelineView view) {
        MetadataView metadata = writer.metadata();
        QualifiedName own = QualifiedName.parse(view.name());
        for (SchemaObject.PipelineInfo caller : metadata.pipelines()) {
            SchemaObject.StreamInfo input = metadata.stream(caller.streamId());
            if (input != null
                    && writer.view.sparesHealthyWork()
                    && caller.name().namespace().equals(own.namespace())
                    && caller.spec().callees().contains(own.name())) {
                for (int partition = 0; partition < input.spec().partitions(); partition++) {
                    var all =
                            new CallAddress(
                                    caller.name().name().value(), partition, ALL_CALLS, "", -1, 0);
                    // The state answers the cancellation of an unknown child.
                    writer.step(new CallInput.Cancel(id, all, true, true));
                    writer.limit();
                }
            }
        }
    }

    /** Tells whether an answer comes from {@link #announceLoss}. */
    static boolean announcesLoss(NoticeBody.Answer answer) {
        return answer.caller().offset() == ALL_CALLS;
    }

    /**
     * Returns the input for such an answer. Each offset gives another even mark, which restarts a
     * walk.
     */
    static CallInput afterLoss(ObjectId pipeline, String callee, long offset) {
        return new CallInput.SeeCallee(pipeline, callee, 2 * (offset + 1));
    }

    private void look(PipelineView view) {
        for (String callee : view.pipeline.calls.callees()) {
            Long known = view.pipeline.calls.mark(callee);
            long mark = mark(view, callee);
            if (known == null) {
                writer.step(new CallInput.SeeCallee(id, callee, mark));
            } else if (known != mark && walk == null) {
                walk = new Walk(callee, known, mark, 0, view.head());
            }
        }
    }

    private void remind(Walk now, PipelineView view) {
        long[] offsets =
                view.openOffsets(now.next)
                        .takeWhile(offset -> offset < now.end)
                        .limit(INSTANCES_PER_TURN)
                        .toArray();
        for (long offset : offsets) {
            writer.step(new CallInput.Remind(id, offset, now.callee));
        }
        if (offsets.length == 0) {
            if (Objects.equals(view.pipeline.calls.mark(now.callee), now.known)) {
                writer.step(new CallInput.SeeCallee(id, now.callee, now.mark));
            }
            walk = null;
            lookedMs -= FIRST_LOOK_MS;
        } else {
            walk =
                    new Walk(
                            now.callee,
                            now.known,
                            now.mark,
                            offsets[offsets.length - 1] + 1,
                            now.end);
        }
        writer.shard.execute(writer::queueFlush);
    }

    /** Returns an odd number that changes with each loss. */
    private long mark(PipelineView view, String callee) {
        MetadataView metadata = writer.metadata();
        SchemaObject.PipelineInfo child =
                metadata.pipeline(QualifiedName.parse(view.name()).sibling(new ObjectName(callee)));
        SchemaObject.StreamInfo input = child == null ? null : metadata.stream(child.streamId());
        long losses = ownLosses(writer, view);
        for (int partition = 0;
                input != null && partition < input.spec().partitions();
                partition++) {
            losses += losses(metadata, input.id(), partition);
        }
        // A child tells its losses only to the callers that the documents show.
        if (!view.graph().spec().callees().contains(new ObjectName(callee))) {
            losses += writer.services.clock().wallMs() / DAY_MS;
        }
        return ((child == null ? 0 : child.id().value()) << 32) + (losses << 1) + 1;
    }

    /** Returns a number that grows with each loss of this partition. */
    static long ownLosses(PipelineWriter writer, PipelineView view) {
        return view.counts().lost()
                + losses(
                        writer.metadata(),
                        writer.partition.place().stream(),
                        writer.partition.place().index());
    }

    private static long losses(MetadataView metadata, ObjectId stream, int partition) {
        long count = 0;
        for (ControlGroupKind kind : List.of(ControlGroupKind.SPC, ControlGroupKind.SCC)) {
            ControlGroup group = metadata.controlGroup(kind, stream, partition);
            count +=
                    group == null || group.losses().isEmpty()
                            ? 0
                            : group.losses().getLast().number();
        }
        return count;
    }
}
