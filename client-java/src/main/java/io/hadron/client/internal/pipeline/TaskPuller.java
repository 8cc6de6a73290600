package io.hadron.client.internal.pipeline;

import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.internal.pull.Offer;
import io.hadron.client.internal.pull.Puller;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Pulls the tasks of a stage, and settles the tickets that any puller of that stage has made. Its
 * claims are {@link TaskClaim}s. A future fails with STALE_DELIVERY if the attempt is over, and
 * with UNAVAILABLE if no leader has answered within the patience.
 */
public interface TaskPuller extends Puller<StageTask> {
    /**
     * A committed outcome.
     *
     * @param alreadyApplied an earlier call has ended the attempt in this way, and its outputs
     *     count
     */
    record Settled(boolean alreadyApplied, boolean noticesDropped) {}

    /** A running attempt. */
    record Extended(Instant deadline, boolean cancelling) {}

    /**
     * As {@link #pull}, in one request with some verdicts. Leaders may take tasks as they send
     * them, so each claim must be {@link TaskClaim#handOver handed over} or released.
     *
     * @param verdicts calls {@link #settle} and {@link #extend}, and must not block
     */
    CompletableFuture<List<Offer<StageTask>>> pullAfter(Runnable verdicts, int max, Duration wait);

    /** Returns how many tasks lacked a worker in the partition that has sent the last ones. */
    int waiting();

    CompletableFuture<Settled> settle(TaskTicket ticket, StageOutcome outcome, Duration patience);

    CompletableFuture<Extended> extend(TaskTicket ticket, Duration time, Duration patience);
}
