package io.hadron.cli.session;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets a command that reads input finish its work at SIGINT and SIGTERM. An interrupt cannot end a
 * read, so the step runs on another thread while the command is held at its next read. The exit
 * code stays that of the signal, because the input is not used up.
 */
public final class LastStep implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 10;

    /** Fair, so that the step gets its turn although the input never pauses. */
    private final Semaphore turn = new Semaphore(0, true);

    private final Thread hook;

    /** The work that ends the command. */
    public interface Step {
        void run() throws InterruptedException;
    }

    /** A read of the input; null at its end. */
    public interface Read<T> {
        @Nullable T next() throws IOException;
    }

    public LastStep(Step step, Consumer<String> say) {
        hook = new Thread(() -> onSignal(step, say), "stop-signal");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Reads input. Never returns once the step has begun. */
    public <T> @Nullable T outside(Read<T> read) throws IOException {
        turn.release();
        try {
            return read.next();
        } finally {
            turn.acquireUninterruptibly();
        }
    }

    private void onSignal(Step step, Consumer<String> say) {
        FutureTask<Boolean> finish =
                new FutureTask<>(() -> {
                    turn.acquire();
                    step.run();
                    return true;
                });
        Thread.ofPlatform().daemon().name("last-step").start(finish);
        try {
            finish.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            say.accept(
                    "Stopped without a confirmation: the last records may or may not be published. Check before you send them again.");
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The signal has arrived. The step ends the command.
            turn.release();
            while (true) {
                LockSupport.park(this);
            }
        }
    }
}
