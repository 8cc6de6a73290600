package io.hadron.control.shard;

import org.jspecify.annotations.Nullable;

/** An action that a shard runs once, at a given time. */
public final class ShardTimer implements Comparable<ShardTimer> {
    private final long dueNanos;
    private final long order;
    private final Runnable whenCancelled;
    private @Nullable Runnable action;

    /** It spreads work over time, so a virtual clock must not hurry to it. */
    boolean paces;

    ShardTimer(long dueNanos, long order, Runnable action, Runnable whenCancelled) {
        this.dueNanos = dueNanos;
        this.order = order;
        this.action = action;
        this.whenCancelled = whenCancelled;
    }

    /** Cancels the action, if it has not run yet. Shard thread only. */
    public void cancel() {
        if (action != null) {
            action = null;
            whenCancelled.run();
        }
    }

    public long dueNanos() {
        return dueNanos;
    }

    void run() {
        Runnable due = action;
        action = null;
        if (due != null) {
            due.run();
        }
    }

    boolean isCancelled() {
        return action == null;
    }

    @Override
    public int compareTo(ShardTimer other) {
        int byTime = Long.compare(dueNanos - other.dueNanos, 0);
        return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
}
