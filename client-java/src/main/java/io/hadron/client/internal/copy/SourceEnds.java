package io.hadron.client.internal.copy;

/**
 * The log of a source at the time of a push.
 *
 * @param decidedEnd the committed end, or the first batch of an open transaction that the copy
 *     lacks
 * @param start of a dense stream: its first offset, if the copy began in this channel; otherwise 0
 * @param neverWritten whether an end of 0 is that of an empty stream, and not of a mirror that has
 *     copied nothing
 * @param tierWait why the next batches have not arrived from the tier; empty = no such wait
 */
public record SourceEnds(
        long lowMark,
        long decidedEnd,
        long committedEnd,
        long commonMark,
        long purgeMark,
        long term,
        long start,
        boolean neverWritten,
        String tierWait) {}
