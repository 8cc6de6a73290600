package io.hadron.tier;

import java.io.IOException;
import java.time.Duration;

/**
 * A request's use of its caller's buffer or log. A hung thread may wake long after the request was
 * answered, and must then touch neither.
 */
final class Loan {
    /** A step that touches the caller's memory, and never waits for the bucket. */
    interface Use {
        void run() throws IOException;
    }

    private boolean ended;
    private volatile long usedNanos = System.nanoTime();

    synchronized void use(Use step) throws IOException {
        if (ended) {
            throw new IOException("the request was given up");
        }
        step.run();
        usedNanos = System.nanoTime();
    }

    /** Returns the time since the request has last moved bytes. */
    Duration silence() {
        return Duration.ofNanos(System.nanoTime() - usedNanos);
    }

    /** Waits for a running step, and refuses later ones. Only the first call returns true. */
    synchronized boolean end() {
        boolean first = !ended;
        ended = true;
        return first;
    }
}
