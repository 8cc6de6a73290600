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

    private static final long LONGEST_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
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
    private volatile int credit;

    /**
     * The partly filled batches that left together.
     *
     * @param oldestNanos age of their first record
     * @param youngestNanos age of their last record
     * @param overlaps whether earlier batches of the publisher were unanswered
     */
    record Sending(int records, long oldestNanos, long youngestNanos, boolean overlaps) {}

    SendPace(long delayNanos, long nowNanos) {
        longGapNanos = Math.min(LONGEST_GAP_NANOS, delayNanos);
        lastNanos = nowNanos;
        notBeforeNanos = nowNanos;
        nextTrialNanos = nowNanos;
    }

    /**
     * Reports that a thread waits for the receipt of its record.
     *
     * @return whether this shortens the present gap
     */
    boolean callerBlocks() {
        if (blocking) {
            return false;
        }
        blocking = true;
        return credit > 0;
    }

    /**
     * Returns the earliest time for the next partly filled batch of an idle partition.
     *
     * @param overlaps whether batches of other partitions are unanswered. Records without a key
     *     move on to an idle partition, so a steady flow gives those answers a little more time
     */
    long notBeforeNanos(boolean overlaps) {
        if (credit == 0) {
            return notBeforeNanos;
        }
        return lastNanos
                + (blocking ? SHORT_GAP_NANOS : overlaps ? 2 * longGapNanos : longGapNanos);
    }

    /** Reports a sending of partly filled batches. */
    void sent(long nowNanos, Sending sending) {
        if (blocking) {
            blocking = false;
            endTrial(nowNanos);
        } else if (credit == 0) {
            considerTrial(nowNanos, sending.records() > 1 || sending.overlaps());
        } else if (nowNanos - lastNanos > TRIAL_PAUSE_NANOS) {
            endTrial(nowNanos);
        } else {
            int left = credit + (wasUseful(sending) ? 1 : -1);
            credit = Math.min(MOST_CREDIT, left);
            if (credit == 0) {
                endTrial(nowNanos);
            }
        }
        lastNanos = nowNanos;
        // A single record probably has a caller that waits for it before it sends the next.
        notBeforeNanos = nowNanos + (sending.records() > 1 ? SHORT_GAP_NANOS : 0);
    }

    /** A wait is useful if records kept arriving until shortly before its end. */
    private boolean wasUseful(Sending sending) {
        return sending.youngestNanos() < longGapNanos / 3
                && sending.oldestNanos() - sending.youngestNanos() >= longGapNanos / 3;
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
