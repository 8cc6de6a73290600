package io.hadron.control.tier;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Runs the tasks of {@link PackReads} one at a time, on borrowed threads. Thread-safe. */
final class ReadLoop implements Executor {
    /** The thread also reads local logs, which must not wait for long. */
    private static final int TASKS_IN_A_ROW = 32;

    private final Executor threads;
    private final InstantSource clock;
    private final PackReads.Timer timer;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private boolean running;

    ReadLoop(Executor threads, InstantSource clock, PackReads.Timer timer) {
        this.threads = threads;
        this.clock = clock;
        this.timer = timer;
    }

    long nowMs() {
        return clock.millis();
    }

    void schedule(long delayMs, Runnable task) {
        timer.schedule(delayMs, () -> execute(task));
    }

    @Override
    public void execute(Runnable task) {
        synchronized (this) {
            tasks.add(task);
            if (running) {
                return;
            }
            running = true;
        }
        borrowThread();
    }

    private void borrowThread() {
        try {
            threads.execute(() -> run(TASKS_IN_A_ROW));
        } catch (RejectedExecutionException _) {
            run(Integer.MAX_VALUE); // the node is stopping, and buffers must still be released
        }
    }

    private void run(int most) {
        boolean more = true;
        try {
            for (int i = 0; more && i < most; i++) {
                Runnable task = next();
                if (task == null) {
                    more = false;
                } else {
                    task.run();
                }
            }
        } finally {
            if (more) {
                borrowThread();
            }
        }
    }

    private synchronized @Nullable Runnable next() {
        running = !tasks.isEmpty();
        return tasks.poll();
    }
}
