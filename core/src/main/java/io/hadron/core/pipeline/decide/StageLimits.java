package io.hadron.core.pipeline.decide;

import io.hadron.core.limit.LimitKey;
import io.hadron.core.limit.LimitShare;
import io.hadron.core.model.StartLimit;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.StageQueue;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the tasks of limited stages within the permits of this leader. */
final class StageLimits {
    /** A permit that has started no task within this time goes back. */
    private static final long UNTAKEN_MS = 1_000;

    private static final int MOST_DOUBLINGS = 6;

    /** Workers that are about to take their tasks want no permit, so demand has short gaps. */
    private static final long GAP_MS = 1_000;

    final SortedMap<LimitKey, LimitShare> shares = new TreeMap<>();

    /** When each stage last lacked a permit. */
    private final Map<LimitKey, Long> lackedMs = new TreeMap<>();

    /** Returns the share of a limited stage, or null. */
    @Nullable LimitShare of(PartitionPipeline pipeline, String stage) {
        StartLimit limit = pipeline.limitOf(stage);
        if (limit == null) {
            return null;
        }
        LimitShare share =
                shares.computeIfAbsent(new LimitKey(pipeline.id, stage), _ -> new LimitShare());
        share.noteLimit(limit);
        return share;
    }

    /**
     * Returns the workers that have taken all their tasks. Only these get more, so that no task
     * starts long after its permit.
     */
    static List<ConnectedWorker> ready(StageWorkers pool) {
        return pool.workers.stream()
                .filter(worker -> worker.held.values().stream().allMatch(TaskOffer::isTaken))
                .toList();
    }

    /**
     * Returns when the oldest untaken task of a limited stage goes back, or {@link Long#MAX_VALUE}.
     * The time grows while no take succeeds, since the way to the workers may be long.
     */
    static long nextExpiryMs(StageWorkers pool) {
        return pool.untaken.isEmpty() || !pool.untaken.getFirst().limited
                ? Long.MAX_VALUE
                : pool.untaken.getFirst().offeredMs
                        + (UNTAKEN_MS << Math.min(pool.expiries, MOST_DOUBLINGS));
    }

    /**
     * Takes back the tasks that busy workers have not begun. Their takes are refused, so they cost
     * no attempt.
     */
    void expire(StageWorkers pool, long nowMs) {
        boolean any = false;
        while (nextExpiryMs(pool) <= nowMs) {
            TaskOffer offer = pool.untaken.removeFirst();
            if (offer.isLive()) {
                offer.run.setLease(null);
                pool.pipeline.queue(offer.run).queue(offer.run);
                refund(offer);
                any = true;
            }
        }
        pool.expiries += any ? 1 : 0;
    }

    void refund(TaskOffer offer) {
        LimitShare share =
                offer.limited
                        ? shares.get(new LimitKey(offer.worker.pipeline(), offer.worker.stage()))
                        : null;
        if (share != null) {
            share.refund(1);
        }
    }

    /**
     * Tells each share its work in flight, and the tasks that this turn has left for lack of
     * permits.
     */
    void report(PipelineState state, Map<LimitKey, Integer> lacking, long nowMs) {
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            if (pipeline.following() == null) {
                pipeline.graph().limited().forEach(stage -> of(pipeline, stage.name()));
            }
        }
        shares.keySet().removeIf(key -> !state.pipelines().containsKey(key.object()));
        lackedMs.values().removeIf(ms -> nowMs - ms > GAP_MS);
        shares.forEach((key, share) -> {
            PartitionPipeline pipeline = state.require(key.object());
            StageQueue queue = pipeline.stages().get(key.stage());
            int inFlight =
                    queue == null || of(pipeline, key.stage()) == null ? 0 : queue.inFlight();
            share.need(lacking.getOrDefault(key, 0), inFlight);
            if (share.holdsBack()) {
                lackedMs.put(key, nowMs);
            } else if (inFlight == 0) {
                lackedMs.remove(key);
            }
            if (queue != null) {
                queue.noteHeldBack(lackedMs.containsKey(key));
            }
        });
    }
}
