package io.hadron.operations.schema;

import java.util.Locale;

/** The state to wait for. */
public enum WantedState {
    READY,
    /** Every control group of the cluster has all replicas, so that any node may fail. */
    WHOLE,
    DELETED,
    /** A connector has a worker, and no trouble. */
    RUNNING,
    /** A job has its result. */
    DONE,
    /** A mirror, or each mirror of a link, holds the records and the progress of its source. */
    CAUGHT_UP,
    /** No leader of a stream has records beyond {@code retention.local} on its disk. */
    TIERED;

    /** Returns the word of the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
