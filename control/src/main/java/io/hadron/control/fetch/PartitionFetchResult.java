package io.hadron.control.fetch;

/**
 * The answer of one partition to a {@link MultiPartitionFetch}, beside its batches. {@code
 * KafkaOffsets} explains the offsets.
 *
 * @param passed the last of the hidden offsets that follow the records and end the readable log, a
 *     read from the tier, or a read of addressed records; or {@link #NONE}. The reader must be
 *     moved past it, or it would lag for ever
 * @param passedTerm the term of that offset
 */
public record PartitionFetchResult(
        long start, long lastStable, long highWatermark, long passed, long passedTerm) {
    public static final long NONE = -1;

    PartitionFetchResult withoutPassed() {
        return new PartitionFetchResult(start, lastStable, highWatermark, NONE, 0);
    }
}
