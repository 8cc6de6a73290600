package io.hadron.plugin;

import io.hadron.client.Event;

/**
 * Takes the records for the document's {@code output}. Only a {@link Listener} may call it from
 * several threads.
 */
public interface Emitter {
    /**
     * Adds a record. Its arrays must not change afterwards.
     *
     * @throws Fatal if the record is too large, or the document has no output
     */
    void emit(Event record);

    /** True when the turn holds 8 MiB or 10,000 records. A source then returns its checkpoint. */
    boolean full();

    /**
     * The largest record that the output takes, in bytes of key, value and headers. It is 0 for a
     * sink without an output.
     */
    int maxRecordSize();

    /** True if a source or job writes to an OutTable, which refuses a record without an id. */
    default boolean needsIds() {
        return false;
    }
}
