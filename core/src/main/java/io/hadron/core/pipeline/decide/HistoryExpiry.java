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
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when ended instances have had their {@code historyTime}. Without that field they have the
 * {@code retention.time} of the input, unless their work may go on.
 */
final class HistoryExpiry {
    // Each expiry costs a snapshot, so those of a busy pipeline are gathered.
    private static final int STEPS = 32;
    private static final long LEAST_STEP_MS = 1_000;
    private static final long LONGEST_STEP_MS = 60_000;

    /** A client that waits for an instance needs some time to fetch its end and its outputs. */
    private static final long LEAST_DEFAULT_MS = 10_000;

    private final PipelineState state;
    private final OpenLogRecord record;
    private final MachineClock clock;
    private final Map<ObjectId, Long> lastMs = new TreeMap<>();

    /** No instance that can expire has ended before this time. It saves a search in each turn. */
    private final Map<ObjectId, Long> oldestMs = new TreeMap<>();

    /** The default of {@code historyTime}; 0 = there is none. */
    private long defaultMs;

    HistoryExpiry(PipelineState state, OpenLogRecord record, MachineClock clock) {
        this.state = state;
        this.record = record;
        this.clock = clock;
    }

    void retainInput(@Nullable Duration time) {
        defaultMs = time == null ? 0 : Math.max(LEAST_DEFAULT_MS, time.toMillis());
    }

    void expire() {
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            if (dueMs(pipeline) <= clock.nowMs()) {
                Duration written = pipeline.graph().spec().end().historyTime();
                if (written != null) {
                    expireAll(pipeline, clock.nowMs() - written.toMillis());
                } else {
                    expireFinished(pipeline, clock.nowMs() - defaultMs);
                }
                lastMs.put(pipeline.id, clock.nowMs());
            }
        }
    }

    private void expireAll(PartitionPipeline pipeline, long endedByMs) {
        Set<PipelineInstance> history = pipeline.instances.history();
        int expired =
                (int) history.stream().takeWhile(ended -> ended.timeMs() <= endedByMs).count();
        record.decide(new PipelineEntry.HistoryExpired(pipeline.id, history.size() - expired));
    }

    private void expireFinished(PartitionPipeline pipeline, long endedByMs) {
        if (pipeline.instances.expiredBy(endedByMs).findAny().isPresent()) {
            record.decide(new PipelineEntry.HistoryAged(pipeline.id, endedByMs));
        }
        oldestMs.put(
                pipeline.id,
                pipeline.instances
                        .finished()
                        .mapToLong(PipelineInstance::timeMs)
                        .filter(endedMs -> endedMs > endedByMs)
                        .reduce(clock.nowMs(), Math::min));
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
        Duration written = pipeline.graph().spec().end().historyTime();
        boolean ages =
                defaultMs > 0
                        && state.rules().hasSafeDefaults()
                        && pipeline.instances.hasFinished();
        if ((written == null && !ages)
                || pipeline.following() != null
                || pipeline.clock.isHeld()
                || pipeline.instances.history().isEmpty()) {
            return Long.MAX_VALUE;
        }
        long fromMs =
                pipeline.clock.agesFrom(pipeline.instances.history().iterator().next().timeMs());
        if (written == null) {
            // An upgrade, a promotion and a restore delete nothing.
            fromMs = Math.max(fromMs, pipeline.clock.sinceMs());
            fromMs = Math.max(fromMs, oldestMs.getOrDefault(pipeline.id, 0L));
        }
        long keptMs = written == null ? defaultMs : written.toMillis();
        long stepMs = Math.clamp(keptMs / STEPS, LEAST_STEP_MS, LONGEST_STEP_MS);
        return Math.max(fromMs + keptMs, lastMs.getOrDefault(pipeline.id, 0L) + stepMs);
    }
}
