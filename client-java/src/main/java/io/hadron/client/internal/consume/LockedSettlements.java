package io.hadron.client.internal.consume;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Repeats settlements that met the lock of a transaction, with growing pauses. Event loop only. */
final class LockedSettlements {
    private static final long FIRST_PAUSE_MS = 25;
    private static final long LONGEST_PAUSE_MS = 1_000;

    private final ScheduledExecutorService loop;
    private final Consumer<Settling> send;
    private final List<Settling> waiting = new ArrayList<>(0);
    private long pauseMs = FIRST_PAUSE_MS;

    LockedSettlements(ScheduledExecutorService loop, Consumer<Settling> send) {
        this.loop = loop;
        this.send = send;
    }

    void add(Settling settling) {
        if (waiting.isEmpty()) {
            var unused = loop.schedule(this::flush, pauseMs, TimeUnit.MILLISECONDS);
            pauseMs = Math.min(LONGEST_PAUSE_MS, 2 * pauseMs);
        }
        waiting.add(settling);
    }

    /** Reports that a settlement has met no lock. */
    void passed() {
        pauseMs = FIRST_PAUSE_MS;
    }

    void flush() {
        waiting.forEach(send);
        waiting.clear();
    }
}
