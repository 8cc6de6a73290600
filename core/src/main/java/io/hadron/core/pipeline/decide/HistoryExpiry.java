package io.hadron.core.pipeline.decide;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineState;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Decides when ended instances have had their {@code historyTime}. */
final class HistoryExpiry {
    // Each expiry costs a snapshot, so those of a busy pipeline are gathered.
    private static final int STEPS = 32;
    private static final long LEAST_STEP_MS = 1_000;
    private static final long LONGEST_STEP_MS = 60_000;

    private final PipelineState state;
    private final OpenLogRecord record;
    private final MachineClock clock;
    private final Map<ObjectId, Long> lastMs = new TreeMap<>();

    HistoryExpiry(PipelineState state, OpenLogRecord record, MachineClock clock) {
        this.state = state;
        this.record = record;
        this.clock = clock;
    }

    void expire() {
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            if (dueMs(pipeline) <= clock.nowMs()) {
                long endedByMs =
                        clock.nowMs()
                                - Objects.requireNonNull(
                                                pipeline.graph().spec().end().historyTime())
                                        .toMillis();
                Set<PipelineInstance> history = pipeline.instances.history();
                int expired =
                        (int)
                                history.stream()
                                        .takeWhile(ended -> ended.timeMs() <= endedByMs)
                                        .count();
                record.decide(
                        new PipelineEntry.HistoryExpired(pipeline.id, history.size() - expired));
                lastMs.put(pipeline.id, clock.nowMs());
            }
        }
    }

    /** Returns the machine's time of the next expiry, or {@link Long#MAX_VALUE}. */
    long nextMs() {
        long next = Long.MAX_VALUE;
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            next = Math.min(next, dueMs(pipeline));
        }
        return next;
    }

    private long dueMs(PartitionPipeline pipeline) {
        Duration time = pipeline.graph().spec().end().historyTime();
        if (time == null
                || pipeline.following() != null
                || pipeline.instances.history().isEmpty()) {
            return Long.MAX_VALUE;
        }
        long stepMs = Math.clamp(time.toMillis() / STEPS, LEAST_STEP_MS, LONGEST_STEP_MS);
        return Math.max(
                pipeline.instances.history().iterator().next().timeMs() + time.toMillis(),
                lastMs.getOrDefault(pipeline.id, 0L) + stepMs);
    }
}
