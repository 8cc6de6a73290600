package io.hadron.control.pipeline;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.state.input.TriggerIds;
import io.hadron.core.pipeline.view.PipelineView;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Forgets the ids of triggers after {@code dedupe}, once the events from before that time are read.
 * So neither a pause, a backlog nor a restore lets a repeat pass. Below feature level 16 ids cannot
 * leave the heap, and are forgotten early when they fill their part of it. Shard thread only.
 */
final class IdHorizon {
    private static final int HEAP_SHARE = 16;

    /** A closed segment still takes some heap, so a smaller one stays open. */
    private static final int LEAST_CLOSED_BYTES = 4 << 10;

    private final ObjectId id;
    private final PipelineWriter writer;

    /** A time at which ids were due, and the end that the input had then. */
    private long dueMs;

    private long end;

    IdHorizon(ObjectId id, PipelineWriter writer) {
        this.id = id;
        this.writer = writer;
    }

    /** Returns the time for the next call, or {@link Long#MAX_VALUE} if only a read brings work. */
    long run(PipelineView view) {
        TriggerIds ids = view.triggerIds();
        if (ids.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long part = writer.partition.heap().pipelinePart(HEAP_SHARE);
        if (view.usesRows() && ids.openBytes() > Math.max(LEAST_CLOSED_BYTES, part / 2)) {
            writer.step(new PipelineInput.CloseIds(id));
        }
        while (!ids.isEmpty() && !view.pipeline.clock.isHeld()) {
            long expiresMs =
                    view.pipeline.clock.agesFrom(ids.oldestMs()) + view.pipeline.dedupeMs();
            boolean due = expiresMs <= writer.nowMs();
            if (due && expiresMs > dueMs) {
                dueMs = writer.nowMs();
                end = writer.partition.log().committedEnd();
            }
            boolean over = due && view.head() >= end;
            if (!over && (view.usesRows() || ids.heapBytes() <= part)) {
                return due ? Long.MAX_VALUE : expiresMs;
            }
            writer.step(new PipelineInput.ForgetIds(id, !over));
        }
        return Long.MAX_VALUE;
    }

    /** Returns why a repeated trigger could start an instance, or null. */
    @Nullable String problem(PipelineView view) {
        long evictedMs = view.triggerIds().evictedMs();
        return evictedMs == 0 || evictedMs + view.pipeline.dedupeMs() <= writer.nowMs()
                ? null
                : "a trigger from before "
                        + Instant.ofEpochMilli(evictedMs)
                        + " would start again if it is repeated, because the ids of triggers fill their part of the node's heap. Shorten dedupe, or raise HADRON_HEAP";
    }
}
