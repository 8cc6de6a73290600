package io.hadron.control.node;

import io.hadron.control.shard.Shard;

/**
 * How a shard spreads out work that concerns many control groups at once.
 *
 * @param few work on up to this many groups is done at once
 * @param slice groups in one turn
 * @param pauseMs between two slices
 * @param terms terms of idle partitions that the shard recovers at a time
 */
public record BackgroundPace(int few, int slice, long pauseMs, int terms) {
    public static final BackgroundPace DEFAULT = new BackgroundPace(512, 128, 1, 1_024);

    /** Runs the next slice after the pause, and after the tasks that wait by then. */
    void later(Shard shard, Runnable nextSlice) {
        shard.schedule(pauseMs, () -> shard.execute(nextSlice));
    }
}
