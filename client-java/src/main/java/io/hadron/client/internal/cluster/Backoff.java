package io.hadron.client.internal.cluster;

import java.time.Duration;
import java.util.SplittableRandom;

/** Computes the waits between attempts: exponential from 20 ms to 1 s, with jitter. */
public final class Backoff {
    private static final long FIRST_MS = 20;
    private static final long LONGEST_MS = 1_000;

    private final SplittableRandom random;
    private final long longestMs;
    private int failures;

    public Backoff(SplittableRandom random) {
        this(random, LONGEST_MS);
    }

    public Backoff(SplittableRandom random, long longestMs) {
        this.random = random;
        this.longestMs = longestMs;
    }

    /** Returns the next wait in milliseconds, but at least the wait that the server asked for. */
    public long nextMs(Duration atLeast) {
        long ceiling = Math.min(longestMs, FIRST_MS << Math.min(failures, 10));
        failures++;
        return Math.max(atLeast.toMillis(), ceiling / 2 + random.nextLong(ceiling / 2 + 1));
    }

    /** Starts again with the shortest wait, after a success. */
    public void reset() {
        failures = 0;
    }
}
