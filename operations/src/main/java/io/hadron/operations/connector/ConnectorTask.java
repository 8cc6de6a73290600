package io.hadron.operations.connector;

import org.jspecify.annotations.Nullable;

/**
 * A task of a connector, or a parked record.
 *
 * @param id such as a file, or stream/partition/offset of a record
 * @param state RETRYING = its last turn has failed
 * @param worker null unless a worker runs it now
 * @param checkpoint the place from which it goes on
 * @param error of its last turn
 */
public record ConnectorTask(
        String id,
        Phase state,
        @Nullable String worker,
        @Nullable String checkpoint,
        @Nullable String error) {

    /** The state of a task. The worst comes first. */
    public enum Phase {
        PARKED,
        RETRYING,
        RUNNING,
        WAITING
    }
}
