package io.hadron.core.consumer.model;

/**
 * Numbers of messages since the group was created. They are durable.
 *
 * @param delivered deliveries, including redeliveries
 * @param redelivered redeliveries
 * @param acked acknowledged messages
 * @param nacked messages returned with a nack
 * @param rejected rejected messages
 * @param timedOut messages taken back because they were not settled in time
 * @param returned messages taken back because their member had left or the controller's term had
 *     ended
 * @param trimmed messages that retention or key compaction deleted before they were finished
 * @param noRecord offsets without a record for consumers
 * @param deadLettered messages copied to a dead-letter stream
 * @param deadLetterDropped messages given up without a copy, because the dead-letter stream was
 *     deleted
 * @param postponed deliveries that have ended with "later"
 * @param unmatched records of other types, or redriven for another group
 */
public record GroupCounters(
        long delivered,
        long redelivered,
        long acked,
        long nacked,
        long rejected,
        long timedOut,
        long returned,
        long trimmed,
        long noRecord,
        long deadLettered,
        long deadLetterDropped,
        long postponed,
        long unmatched) {}
