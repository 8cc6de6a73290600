package io.hadron.control.log;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Spaces the writes of progress for which no caller waits. The more partitions of a node hold such
 * progress, the longer each holds it, so that together they write about 200 times a second. One for
 * a node; thread-safe.
 */
public final class ProgressPace {
    private static final long SHORTEST_MS = 100;
    private static final long SLOT_MS = 5;

    /** After its append, progress may wait this long for a message and a sync to share. */
    private static final long SHARING_MS = 40;

    private final AtomicInteger holding = new AtomicInteger();

    /** Returns how long a leader holds progress that is to be committed within the given time. */
    public long holdMs(long withinMs) {
        return Math.clamp(withinMs - SHARING_MS, 0, Math.max(SHORTEST_MS, SLOT_MS * holding.get()));
    }

    /** Counts a partition that begins (1) or ceases (-1) to hold progress. */
    public void count(int change) {
        holding.addAndGet(change);
    }
}
