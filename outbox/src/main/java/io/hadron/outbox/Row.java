package io.hadron.outbox;

import io.hadron.client.Event;
import org.jspecify.annotations.Nullable;

/**
 * One row that waits to be published.
 *
 * @param id the value of the id column, as the driver returns it
 * @param idText the id of its record
 * @param stream the target that the row names, or null
 */
record Row(Object id, String idText, @Nullable String stream, Event event) {}
