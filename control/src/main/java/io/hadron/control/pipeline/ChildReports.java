package io.hadron.control.pipeline;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.decide.CallInput;
import io.hadron.core.pipeline.model.CallEntry.CalleeSeen;
import io.hadron.core.pipeline.view.PipelineView;
import java.util.Objects;

/**
 * Reports the open called instances of one pipeline to their callers after a loss, which may have
 * deleted a cancellation. A caller that has ended remembers nothing that it could repeat. Shard
 * thread only.
 */
final class ChildReports {
    private static final int INSTANCES_PER_TURN = 256;
    private static final long RETRY_MS = 2_000;

    private final ObjectId id;
    private final PipelineWriter writer;

    /** The mark of the walk, which has reported the instances below {@link #next}. */
    private long walked;

    private long next;

    /** The end of the input after the loss. Earlier calls may still be unread. */
    private long end;

    ChildReports(ObjectId id, PipelineWriter writer) {
        this.id = id;
        this.writer = writer;
    }

    /** Returns the time for the next call, or {@link Long#MAX_VALUE}. */
    long run(PipelineView view) {
        if (!view.pipeline.instances.hasChildren()) {
            return Long.MAX_VALUE;
        }
        // The mark 0 stands for a restore or a promotion.
        long mark = 1 + CallReminders.ownLosses(writer, view);
        if (mark == Objects.requireNonNullElse(view.pipeline.calls.mark(CalleeSeen.CALLERS), 1L)) {
            return Long.MAX_VALUE;
        }
        if (mark != walked) {
            walked = mark;
            next = 0;
            end = writer.partition.log().committedEnd();
        }
        if (view.pipeline.notices.size() >= INSTANCES_PER_TURN
                || writer.pace.waits()
                || writer.view.awaitsOutputs(id)) {
            return writer.nowMs() + RETRY_MS;
        }
        long read =
                Math.min(
                        end,
                        view.undecided().isEmpty() ? view.head() : view.undecided().firstKey());
        long[] offsets =
                view.openOffsets(next)
                        .takeWhile(offset -> offset < read)
                        .limit(INSTANCES_PER_TURN)
                        .toArray();
        for (long offset : offsets) {
            writer.step(new CallInput.Report(id, offset));
            next = offset + 1;
        }
        if (offsets.length > 0) {
            writer.shard.execute(writer::queueFlush);
        } else if (read == end) {
            writer.step(new CallInput.SeeCallee(id, CalleeSeen.CALLERS, mark));
        }
        return Long.MAX_VALUE;
    }
}
