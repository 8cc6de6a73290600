package io.hadron.client.internal.copy;

/**
 * The log of a source at the time of a push.
 *
 * @param decidedEnd the committed end, or the first batch of an open transaction that the copy
 *     lacks
 */
public record SourceEnds(
        long lowMark,
        long decidedEnd,
        long committedEnd,
        long commonMark,
        long purgeMark,
        long term) {}
