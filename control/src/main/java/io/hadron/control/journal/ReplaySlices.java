package io.hadron.control.journal;

import io.hadron.control.shard.Shard;
import java.util.concurrent.TimeUnit;

/**
 * Spreads the replay of a stored log over turns of the shard. A leader replays its log after each
 * term, just when producers wait for the same shard. Shard thread only.
 */
public final class ReplaySlices {
    /** A slice ends only between two reads. */
    static final int READ_BYTES = 32 << 10;

    private static final long LEAST_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long MOST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Shard shard;
    private long endNanos;
    private boolean hasRead;
    private boolean cut;

    ReplaySlices(Shard shard) {
        this.shard = shard;
    }

    /**
     * Begins a slice. It gets a third of a busy shard's time, or the log could outgrow the replay.
     */
    void begin() {
        long now = shard.nanoTime();
        endNanos = now + Math.clamp(cut ? (now - endNanos) / 2 : 0, LEAST_NANOS, MOST_NANOS);
        hasRead = false;
        cut = false;
    }

    /** Returns whether the slice has time for a read. It always has for the first. */
    boolean allowsRead() {
        cut = hasRead && shard.nanoTime() - endNanos >= 0;
        hasRead = true;
        return !cut;
    }

    /** Whether the last slice has ended for lack of time. */
    public boolean wasCut() {
        return cut;
    }

    /** Runs the task after this turn has handed over its writes and messages. */
    public void inNextTurn(Runnable task) {
        shard.atTurnEnd(() -> shard.execute(task));
    }
}
