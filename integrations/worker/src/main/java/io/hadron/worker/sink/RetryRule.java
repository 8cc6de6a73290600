package io.hadron.worker.sink;

import io.hadron.plugin.Fatal;
import io.hadron.plugin.RetryAfter;
import io.hadron.worker.context.Timing;
import java.time.Duration;

/** Decides the fate of a batch after a failed write. Thread-safe. */
final class RetryRule {
    /** A record is parked after this many of the longest delays, which make an hour. */
    private static final int PATIENCE = 60;

    /** Fewer failures may be chance. */
    private static final int TELLING = 3;

    private static final int PARKED_IN_A_ROW = 1_000;

    enum Fate {
        /** Keep the batch, and write it again after the delay. */
        RETRY,
        /** Write each half alone, to find the record that fails. */
        SPLIT,
        /** Leave the record with the group for the delay, to make room for others. */
        STEP_ASIDE,
        PARK
    }

    /** With {@code holdsAll}, no other write starts during the delay. */
    record Verdict(Fate fate, Duration delay, boolean holdsAll) {}

    private final Timing timing;
    private long succeededNanos;
    private int askedToWait;
    private int parked;

    RetryRule(Timing timing, long nowNanos) {
        this.timing = timing;
        this.succeededNanos = nowNanos;
    }

    synchronized void succeeded(long nowNanos) {
        succeededNanos = nowNanos;
        askedToWait = 0;
        parked = 0;
    }

    /** The batch counts this failure already. */
    synchronized Verdict failed(Batch batch, Throwable cause, boolean crowded, long nowNanos) {
        boolean alone = batch.held().size() == 1;
        boolean asked = cause instanceof RetryAfter;
        boolean othersPass =
                !asked
                        && batch.failures() >= TELLING
                        && succeededNanos - batch.firstFailureNanos() > 0;
        boolean overdue =
                nowNanos - batch.firstFailureNanos() >= timing.lastRetry().toNanos() * PATIENCE
                        || (othersPass && crowded && batch.first().receipt().attempt() > PATIENCE);
        Duration delay = timing.backoff(batch.failures(), cause);
        if (cause instanceof Fatal || overdue) {
            // A sink that refuses everything is broken. It must not empty the stream at full speed.
            return alone
                    ? new Verdict(Fate.PARK, timing.firstRetry(), ++parked > PARKED_IN_A_ROW)
                    : new Verdict(Fate.SPLIT, asked ? delay : Duration.ZERO, false);
        }
        if (othersPass && !alone) {
            return new Verdict(Fate.SPLIT, timing.firstRetry(), false);
        }
        if (othersPass && crowded) {
            return new Verdict(Fate.STEP_ASIDE, timing.lastRetry(), false);
        }
        // A wait that is asked of several batches is meant for the whole sink.
        return new Verdict(
                Fate.RETRY, delay, asked && batch.failures() == 1 && ++askedToWait >= TELLING);
    }
}
