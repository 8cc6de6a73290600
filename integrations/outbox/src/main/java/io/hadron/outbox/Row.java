package io.hadron.outbox;

import io.hadron.client.Event;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One row that waits to be published.
 *
 * @param idText the id of its record
 * @param stream the target that the row names, or null
 * @param event null if the row has a problem, or was too large for the query that found it
 * @param problem why the row cannot become a record, or null
 */
record Row(
        Version version,
        String idText,
        @Nullable String stream,
        @Nullable Event event,
        @Nullable String problem) {
    /**
     * A row as it was read. A statement for this version passes over a row that has changed since,
     * and over another row with the same id.
     *
     * @param keys the values of {@link Columns#keys}: texts, numbers and byte buffers
     * @param bytes the size of key, type, subject and data
     * @param digest the database's hash of the row; null if the row was too large for the query
     */
    record Version(List<Object> keys, long bytes, @Nullable String digest) {
        Version withoutDigest() {
            return new Version(keys, bytes, null);
        }
    }
}
