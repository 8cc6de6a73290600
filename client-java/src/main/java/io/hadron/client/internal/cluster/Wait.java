package io.hadron.client.internal.cluster;

import io.hadron.client.HadronException;
import java.net.ConnectException;
import java.util.concurrent.TimeUnit;

/**
 * Tells the application about a long wait: after two seconds, then every 15 seconds, and when the
 * wait is over. If the connection is refused, it tells at once, since no node is running there.
 * Runs on the event loop.
 */
public final class Wait {
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(2_000);
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Time limit of waits that never give up. */
    public static final long NO_LIMIT = -1;

    /** Programs that never give up set a time limit of years. */
    private static final long YEAR_MS = 365L * 24 * 60 * 60 * 1_000;

    private final Notices notices;
    private final String what;
    private boolean waiting;
    private boolean told;
    private long sinceNanos;
    private long toldNanos;

    public Wait(Notices notices, String what) {
        this.notices = notices;
        this.what = what;
    }

    /** Starts the wait. Without this call, the first problem starts it. */
    public void begin() {
        waiting = true;
        told = false;
        sinceNanos = System.nanoTime();
    }

    /**
     * Reports a problem that delays the operation.
     *
     * @param leftMs how long the operation keeps trying, in milliseconds, or {@link #NO_LIMIT}
     */
    public void meets(HadronException cause, long leftMs) {
        long now = System.nanoTime();
        if (!waiting) {
            begin();
        }
        boolean due = told ? now - toldNanos > AGAIN_NANOS : now - sinceNanos > PATIENCE_NANOS;
        if (due || (!told && isRefused(cause))) {
            told = true;
            toldNanos = now;
            notices.tell(
                    what
                            + " waits: "
                            + cause.fault().message()
                            + (leftMs == NO_LIMIT || leftMs > YEAR_MS
                                    ? "; trying until it works"
                                    : "; trying for another "
                                            + Math.max(1, leftMs / 1_000)
                                            + " s"));
        }
    }

    /** Reports an event that delays nothing. */
    public void tell(String event) {
        notices.tell(what + ": " + event);
    }

    /** Reports a wait that has lasted for two seconds already, as a node has told. */
    public void lasts(String cause) {
        if (!waiting) {
            begin();
            sinceNanos -= PATIENCE_NANOS;
        }
        long now = System.nanoTime();
        if (!told || now - toldNanos > AGAIN_NANOS) {
            told = true;
            toldNanos = now;
            notices.tell(what + ": " + cause + "; trying until it works");
        }
    }

    /** Returns how long the current wait has lasted, in milliseconds. */
    public long elapsedMs() {
        return waiting ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos) : 0;
    }

    /**
     * Ends the wait.
     *
     * @param worked whether the operation can continue; false = it failed
     */
    public void over(boolean worked) {
        if (waiting && told && worked) {
            long waited = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
            notices.tell(
                    what + " goes on after " + waited / 1_000 + "." + waited / 100 % 10 + " s");
        }
        waiting = false;
    }

    private static boolean isRefused(HadronException error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException) {
                return true;
            }
        }
        return false;
    }
}
