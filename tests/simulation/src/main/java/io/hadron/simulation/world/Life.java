package io.hadron.simulation.world;

import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * One process, from its start to its death. Its scheduled actions are dropped when it dies. While
 * it is paused, its actions and incoming messages wait.
 */
public final class Life {

    /** Wall time at which a run begins. Large enough that no clock shows a time before 1970. */
    public static final long EPOCH_MS = 1_700_000_000_000L;

    private final Scheduler scheduler;
    private final Faults faults;
    private final Consumer<Crash> onDeath;
    private final long clockOffsetMs;
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();
    private long pausedUntil;
    private boolean draining;
    private boolean over;

    /**
     * @param clockOffsetMs error of the process's wall clock, fixed at its start
     */
    public Life(Scheduler scheduler, Faults faults, long clockOffsetMs, Consumer<Crash> onDeath) {
        this.scheduler = scheduler;
        this.faults = faults;
        this.clockOffsetMs = clockOffsetMs;
        this.onDeath = onDeath;
    }

    /** Schedules an action of the process. Dropped if the process is dead by then. */
    public void after(long delayMs, Runnable action) {
        scheduler.after(delayMs, () -> run(action));
    }

    /** Runs an action now. The process may die in it. */
    public void run(Runnable action) {
        if (over) {
            return;
        }
        if (!draining && (isPaused() || !held.isEmpty())) {
            held.add(action);
            return;
        }
        try {
            action.run();
        } catch (Crash crash) {
            end(crash);
        }
    }

    public void end(Crash crash) {
        if (!over) {
            over = true;
            held.clear();
            onDeath.accept(crash);
        }
    }

    /** Pauses the process for a while. */
    public void pause(long durationMs) {
        pausedUntil = Math.max(pausedUntil, scheduler.now() + durationMs);
        scheduler.after(durationMs, this::resume);
    }

    private void resume() {
        if (isPaused() || draining) {
            return;
        }
        draining = true;
        while (!held.isEmpty()) {
            run(held.remove());
        }
        draining = false;
    }

    /** End of the last pause; 0 if there was none. */
    public long awakeSince() {
        return pausedUntil;
    }

    public boolean isPaused() {
        return scheduler.now() < pausedUntil;
    }

    /** See {@link Faults#pass}. */
    public void pass(CrashPoint point) {
        try {
            faults.pass(point);
        } catch (Crash crash) {
            // The callback of a future would swallow the crash, and leave half a process running.
            after(0, () -> end(crash));
            throw crash;
        }
    }

    public Faults faults() {
        return faults;
    }

    /** The true simulated time, which no process knows. */
    public long now() {
        return scheduler.now();
    }

    /** The time according to the process: its wall clock at the start, plus the time since. */
    public long clockMs() {
        return EPOCH_MS + scheduler.now() + clockOffsetMs;
    }

    /** The error of {@link #clockMs}. */
    public long clockOffsetMs() {
        return clockOffsetMs;
    }

    public boolean isOver() {
        return over;
    }
}
