package io.hadron.operations.schema;

/**
 * The event that a schedule has appended on request.
 *
 * @param id the id of the event
 * @param stream its stream
 * @param partition its partition
 * @param offset its offset
 */
public record TriggeredEvent(String id, String stream, int partition, long offset) {}
