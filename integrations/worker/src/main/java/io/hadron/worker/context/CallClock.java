package io.hadron.worker.context;

import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * The time that a call has used of its {@code timeout}. It stands still while the call's thread
 * waits for a rate or for the tier. Thread-safe.
 */
public final class CallClock {
    private static final ScopedValue<CallClock> CURRENT = ScopedValue.newInstance();

    private long startNanos = System.nanoTime();
    private long stoodNanos;
    private boolean standing;

    /** Runs code whose permits stop this clock. */
    public <T> T time(Callable<T> code) throws Exception {
        return ScopedValue.where(CURRENT, this).call(code::call);
    }

    public synchronized void restart() {
        startNanos = System.nanoTime();
        stoodNanos = startNanos;
    }

    public synchronized Duration used(long nowNanos) {
        return Duration.ofNanos((standing ? stoodNanos : nowNanos) - startNanos);
    }

    /** Stops the clock of this thread's call for the wait. */
    public static void exclude(Site.Permit wait) throws InterruptedException {
        CallClock clock = CURRENT.isBound() ? CURRENT.get() : new CallClock();
        clock.stand();
        try {
            wait.await();
        } finally {
            clock.go();
        }
    }

    private synchronized void stand() {
        standing = true;
        stoodNanos = System.nanoTime();
    }

    private synchronized void go() {
        standing = false;
        startNanos += System.nanoTime() - stoodNanos;
    }
}
