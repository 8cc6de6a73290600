package io.hadron.client.internal.publish;

import java.util.concurrent.TimeUnit;

/**
 * Chooses the gap between two sendings of partly filled batches. Every batch costs each replica a
 * sync and several wakes, so a steady flow of records gets a longer gap and larger batches. A
 * caller that waits for its receipts sends nothing during the gap, and keeps the short one.
 *
 * <p>The two cases look alike until the longer gap is tried. A failed trial delays two sendings,
 * and the next trial is a second later.
 *
 * <p>Event loop only, except for {@link #callerBlocks}.
 */
final class SendPace {
    static final long SHORT_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long LONGEST_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(3);
    private static final long TRIAL_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Sendings in quick succession that start a trial. */
    private static final int BUSY_SENDINGS = 16;

    /** Useless waits that end a trial. */
    private static final int FIRST_CREDIT = 2;

    private static final int MOST_CREDIT = 16;

    private final long longGapNanos;
    private volatile boolean blocking;
    private long lastNanos;
    private long notBeforeNanos;
    private long nextTrialNanos;
    private int busy;

    /** Above zero while the long gap holds. A useful wait adds one, a useless wait takes one. */
    private int credit;

    SendPace(long delayNanos, long nowNanos) {
        longGapNanos = Math.min(LONGEST_GAP_NANOS, delayNanos / 5 * 3);
        lastNanos = nowNanos;
        notBeforeNanos = nowNanos;
        nextTrialNanos = nowNanos;
    }

    /** Reports that a thread waits for the receipt of its record. */
    void callerBlocks() {
        if (!blocking) {
            blocking = true;
        }
    }

    /** Whether records flow steadily, so that waiting makes batches larger. */
    boolean isSteady() {
        return credit > 0 && !blocking;
    }

    /** The earliest time for the next partly filled batch. */
    long notBeforeNanos() {
        return blocking && credit > 0 ? lastNanos + SHORT_GAP_NANOS : notBeforeNanos;
    }

    /**
     * Reports a sending of partly filled batches.
     *
     * @param spanNanos time from the first to the last of their records
     * @param overlaps whether earlier batches of the publisher were unanswered
     */
    void sent(long nowNanos, int records, long spanNanos, boolean overlaps) {
        if (blocking) {
            blocking = false;
            endTrial(nowNanos);
        } else if (credit > 0) {
            credit = Math.min(MOST_CREDIT, credit + (spanNanos >= longGapNanos / 3 ? 1 : -1));
            if (credit == 0) {
                endTrial(nowNanos);
            }
        } else {
            considerTrial(nowNanos, records > 1 || overlaps);
        }
        lastNanos = nowNanos;
        // A single record probably has a caller that waits for it before it sends the next.
        notBeforeNanos = nowNanos + (credit > 0 ? longGapNanos : records > 1 ? SHORT_GAP_NANOS : 0);
    }

    private void considerTrial(long nowNanos, boolean crowded) {
        boolean quick = nowNanos - lastNanos < 2 * longGapNanos;
        busy = !quick ? 0 : Math.min(BUSY_SENDINGS, busy + (crowded ? 1 : 0));
        if (busy == BUSY_SENDINGS
                && longGapNanos > SHORT_GAP_NANOS
                && nowNanos - nextTrialNanos >= 0) {
            credit = FIRST_CREDIT;
        }
    }

    private void endTrial(long nowNanos) {
        credit = 0;
        busy = 0;
        nextTrialNanos = nowNanos + TRIAL_PAUSE_NANOS;
    }
}
