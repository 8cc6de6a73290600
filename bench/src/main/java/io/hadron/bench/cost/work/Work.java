package io.hadron.bench.cost.work;

import java.time.Duration;

/** A client that causes one unit of work at a time. Every failure throws. */
public interface Work {
    Duration PATIENCE = Duration.ofSeconds(90);

    /** Causes one unit. */
    void next() throws Exception;

    /** Waits for the units that {@link #next} has only begun. */
    default void finish() throws Exception {}
}
