package io.hadron.control.shard;

import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** The timer for the next deadline of a state machine. Shard thread only. */
public final class MachineDeadline {
    private final Shard shard;
    private final InstantSource clock;
    private final Runnable onDue;
    private @Nullable ShardTimer timer;
    private long dueMs = Long.MAX_VALUE;

    public MachineDeadline(Shard shard, InstantSource clock, Runnable onDue) {
        this.shard = shard;
        this.clock = clock;
        this.onDue = onDue;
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
        timer =
                dueMs == Long.MAX_VALUE
                        ? null
                        : shard.schedule(Math.max(0, dueMs - clock.millis()), this::due);
    }

    private void due() {
        dueMs = Long.MAX_VALUE;
        onDue.run();
    }
}
