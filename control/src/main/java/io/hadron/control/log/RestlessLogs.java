package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Ticks the logs of one shard whose replication machines need it. All logs share one timer, which
 * stops when no log needs it. Shard thread only.
 */
final class RestlessLogs {
    private static final long PERIOD_MS = 200;

    /**
     * More logs take turns. Ticking tens of thousands takes longer than the period and leaves no
     * time for their messages. Their answers are late anyway, so their timeouts should stretch.
     */
    static final int LOGS_PER_PERIOD = 2_000;

    /** A log that needs ticks. */
    @FunctionalInterface
    interface Ticked {
        /** Returns false if the log needs no further ticks. */
        boolean tick();
    }

    private final Shard shard;
    private final Set<Ticked> logs = new LinkedHashSet<>();
    private boolean scheduled;

    RestlessLogs(Shard shard) {
        this.shard = shard;
    }

    /** Ticks the log until its machine needs no further ticks. */
    void add(Ticked log) {
        if (logs.add(log) && !scheduled) {
            schedule();
        }
    }

    void remove(Ticked log) {
        logs.remove(log);
    }

    private void schedule() {
        scheduled = true;
        shard.schedule(PERIOD_MS, this::tick);
    }

    private void tick() {
        scheduled = false;
        List<Ticked> due = logs.stream().limit(LOGS_PER_PERIOD).toList();
        for (Ticked log : due) {
            boolean restless = log.tick();
            logs.remove(log);
            if (restless) {
                logs.add(log);
            }
        }
        if (!logs.isEmpty() && !scheduled) {
            schedule();
        }
    }
}
