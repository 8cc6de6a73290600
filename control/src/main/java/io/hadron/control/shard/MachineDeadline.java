package io.hadron.control.shard;

import org.jspecify.annotations.Nullable;

/** The timer for the next deadline of a state machine. Shard thread only. */
public final class MachineDeadline {
    private final Shard shard;
    private final DeadlineClock clock;
    private final Runnable onDue;
    private @Nullable ShardTimer timer;
    private long dueMs = Long.MAX_VALUE;
    private boolean paces;

    public MachineDeadline(Shard shard, DeadlineClock clock, Runnable onDue) {
        this.shard = shard;
        this.clock = clock;
        this.onDue = onDue;
    }

    /** Returns a deadline that a virtual clock reaches only when it is told to advance. */
    public static MachineDeadline pacing(Shard shard, DeadlineClock clock, Runnable onDue) {
        MachineDeadline deadline = new MachineDeadline(shard, clock, onDue);
        deadline.paces = true;
        return deadline;
    }

    /** Moves the deadline; Long.MAX_VALUE for none. */
    public void set(long newDueMs) {
        if (newDueMs == dueMs) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        dueMs = newDueMs;
        clock.deadlineMoved(this, dueMs);
        timer =
                dueMs == Long.MAX_VALUE || (clock.restartsDeadlines() && dueMs > clock.millis())
                        ? null
                        : shard.schedule(Math.max(0, dueMs - clock.millis()), this::due);
        if (timer != null) {
            timer.paces = paces;
        }
    }

    /** Sets the timer anew, after the clock has skipped time. Any thread. */
    public void restart() {
        shard.execute(() -> {
            long due = dueMs;
            set(Long.MAX_VALUE);
            set(due);
        });
    }

    private void due() {
        dueMs = Long.MAX_VALUE;
        clock.deadlineMoved(this, dueMs);
        onDue.run();
    }
}
