package io.hadron.cli.session;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Turns SIGINT and SIGTERM into an orderly end with exit code 0: interrupts the working thread,
 * then waits for a limited time for {@link #close} before the process exits.
 */
public final class StopSignal implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 10;

    private final CountDownLatch done = new CountDownLatch(1);
    private final Thread worker = Thread.currentThread();
    private final Thread hook = new Thread(this::onSignal, "stop-signal");
    private final long patienceSeconds;
    private volatile boolean stopped;

    public StopSignal() {
        this(PATIENCE_SECONDS);
    }

    public StopSignal(long patienceSeconds) {
        this.patienceSeconds = patienceSeconds;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Returns whether the user has asked the command to end. */
    public boolean stopped() {
        return stopped;
    }

    private void onSignal() {
        stopped = true;
        worker.interrupt();
        boolean tidy = false;
        try {
            tidy = done.await(patienceSeconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // exit() would wait for this shutdown hook and block forever.
        Runtime.getRuntime().halt(tidy ? ExitCode.OK : ExitCode.FAILED);
    }

    /**
     * Signals that all cleanup is done. Call it last, since the process may exit during the call.
     */
    @Override
    public void close() {
        done.countDown();
        if (!stopped) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                // The signal has just arrived, and the shutdown hook ends the process.
                stopped = true;
            }
        }
    }
}
