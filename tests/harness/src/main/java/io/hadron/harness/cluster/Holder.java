package io.hadron.harness.cluster;

import org.jspecify.annotations.Nullable;

/** A process that uses memory, threads and file descriptors. Thread-safe. */
public interface Holder {
    String name();

    /** Returns the current use; null = the process does not run, or its use cannot be measured. */
    @Nullable Footprint footprint();

    /** Returns the most that the process may use with its settings. */
    Footprint allowed();
}
