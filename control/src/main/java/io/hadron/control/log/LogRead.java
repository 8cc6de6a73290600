package io.hadron.control.log;

/**
 * The result of reading one replica's copy of a log. Readers of a stream get a {@link ReadResult}
 * instead, so that none of them takes "not on this disk" for "deleted".
 */
public sealed interface LogRead
        permits LogRead.BelowLowMark,
                ReadResult.Batches,
                ReadResult.Damaged,
                ReadResult.Overloaded {
    /** The offset is not on this disk. That does not say whether its record still exists. */
    record BelowLowMark(long lowMark) implements LogRead {}
}
