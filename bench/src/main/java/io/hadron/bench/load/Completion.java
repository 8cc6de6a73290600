package io.hadron.bench.load;

import org.jspecify.annotations.Nullable;

/** Receives the result of sending a record. */
public interface Completion {
    /**
     * Called when the record is acknowledged or has failed.
     *
     * @param failure reason of the failure; null = the record is acknowledged
     */
    void done(@Nullable Throwable failure);

    /** Called instead of {@link #done} by a sender whose acks name the place of the record. */
    default void stored(int partition, long offset) {
        done(null);
    }
}
