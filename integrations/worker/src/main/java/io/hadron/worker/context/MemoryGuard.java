package io.hadron.worker.context;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;

/**
 * Stops the taking of work above 80% of the memory, until the use has fallen to 70%. Thread-safe.
 */
public final class MemoryGuard {
    private static final double PAUSE_ABOVE = 0.8;
    static final double RESUME_AT = 0.7;

    /** The messages that one subscription holds may fill this part of the heap. */
    private static final int WINDOWS_IN_HEAP = 4;

    private static final int MOST_HALVINGS = 5;
    private static final long CALM_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final DoubleSupplier use;
    private volatile boolean low;
    private volatile int halvings;
    private long calmSinceNanos;

    /** The supplier gives the used share of the memory, from 0 to 1. */
    public MemoryGuard(DoubleSupplier use) {
        this.use = use;
    }

    /** Measures once. Returns true if the state has changed. */
    public synchronized boolean check() {
        boolean before = low;
        low = use.getAsDouble() > (before ? RESUME_AT : PAUSE_ABOVE);
        if (low && !before) {
            halvings = Math.min(MOST_HALVINGS, halvings + 1);
        }
        long now = System.nanoTime();
        if (low) {
            calmSinceNanos = now;
        } else if (halvings > 0 && now - calmSinceNanos > CALM_NANOS) {
            halvings--;
            calmSinceNanos = now;
        }
        notifyAll();
        return low != before;
    }

    /**
     * The heap for which windows are sized. Each pause halves it, or the windows of several sinks
     * would fill the memory again at once.
     */
    long trusted(long heapBytes) {
        return heapBytes >> halvings;
    }

    public boolean isLow() {
        return low;
    }

    /** Waits until the memory suffices, or until the caller no longer wants it. */
    public void await(BooleanSupplier wanted) throws InterruptedException {
        if (low) {
            synchronized (this) {
                while (low && wanted.getAsBoolean()) {
                    wait();
                }
            }
        }
    }

    /** Lowers a credit, which counts messages, so that messages of the largest size still fit. */
    public static int window(int wanted, int maxRecordSize, long heapBytes) {
        return Math.clamp(
                heapBytes / WINDOWS_IN_HEAP / Math.max(1, maxRecordSize), 1, Math.max(1, wanted));
    }
}
