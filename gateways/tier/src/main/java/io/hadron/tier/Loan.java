package io.hadron.tier;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A request's use of its caller's buffer or log. A hung thread may wake long after the request was
 * answered, and must then touch neither.
 */
final class Loan {
    /** A step that touches the caller's memory, and never waits for the bucket. */
    interface Use {
        void run() throws IOException;
    }

    private final LongSupplier nanos;
    private boolean ended;
    private volatile boolean inUse;
    private volatile long usedNanos;

    Loan(LongSupplier nanos) {
        this.nanos = nanos;
        this.usedNanos = nanos.getAsLong();
    }

    synchronized void use(Use step) throws IOException {
        if (ended) {
            throw new IOException("the request was given up");
        }
        inUse = true;
        try {
            step.run();
        } finally {
            usedNanos = nanos.getAsLong();
            inUse = false;
        }
    }

    /** Returns the time since the request has last moved bytes. A slow local disk is no silence. */
    Duration silence() {
        return inUse ? Duration.ZERO : Duration.ofNanos(nanos.getAsLong() - usedNanos);
    }

    /** Waits for a running step, and refuses later ones. Only the first call returns true. */
    synchronized boolean end() {
        boolean first = !ended;
        ended = true;
        return first;
    }
}
