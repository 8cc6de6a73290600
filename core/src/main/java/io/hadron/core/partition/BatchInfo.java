package io.hadron.core.partition;

import io.hadron.core.model.ProducerEpoch;

/**
 * The header fields of a record batch that a partition needs. The batch itself has already been
 * validated.
 *
 * @param count number of records, each of which takes one offset
 * @param sizeBytes size of the whole encoded batch
 * @param maxTimestampMs largest record timestamp, in milliseconds since 1970
 * @param producerId the idempotent producer, or {@link #NO_PRODUCER}
 * @param producerEpoch epoch of that producer, 0 to 32767
 * @param baseSequence sequence of the first record, 0 to 2^31 - 1; sequences wrap around to 0
 * @param transactional whether the batch belongs to a transaction
 * @param control whether it is a control batch
 */
public record BatchInfo(
        int count,
        int sizeBytes,
        long maxTimestampMs,
        long producerId,
        int producerEpoch,
        int baseSequence,
        boolean transactional,
        boolean control) {

    /** The producer id of batches without idempotence. */
    public static final long NO_PRODUCER = -1;

    public BatchInfo {
        if (count < 1 || sizeBytes < 1) {
            throw new IllegalArgumentException(
                    "a batch needs at least one record and one byte: count "
                            + count
                            + ", bytes "
                            + sizeBytes);
        }
        if (producerId < NO_PRODUCER) {
            throw new IllegalArgumentException("invalid producer id " + producerId);
        }
        if (producerId != NO_PRODUCER
                && (producerEpoch < 0 || producerEpoch > Short.MAX_VALUE || baseSequence < 0)) {
            throw new IllegalArgumentException(
                    "invalid producer epoch " + producerEpoch + " or sequence " + baseSequence);
        }
    }

    /** Creates a batch without a producer id. */
    public static BatchInfo plain(int count, int sizeBytes, long maxTimestampMs) {
        return new BatchInfo(count, sizeBytes, maxTimestampMs, NO_PRODUCER, -1, -1, false, false);
    }

    public static BatchInfo idempotent(
            int count,
            int sizeBytes,
            long maxTimestampMs,
            long producerId,
            int producerEpoch,
            int baseSequence) {
        return new BatchInfo(
                count,
                sizeBytes,
                maxTimestampMs,
                producerId,
                producerEpoch,
                baseSequence,
                false,
                false);
    }

    public boolean isIdempotent() {
        return producerId != NO_PRODUCER && (!transactional || isKafkaIntent());
    }

    /**
     * A batch of a transaction. It bypasses the producer table, since the decision drops repeated
     * batches.
     */
    public static BatchInfo intent(
            int count, int sizeBytes, long maxTimestampMs, long transaction) {
        return new BatchInfo(count, sizeBytes, maxTimestampMs, transaction, 0, 0, true, false);
    }

    /** Whether the batch is transactional and its producer id is the id of a transaction. */
    public boolean isIntent() {
        return transactional && producerId >>> 61 == 1;
    }

    /** Whether the batch belongs to one of Kafka's transactions. Such an intent has a sequence. */
    public boolean isKafkaIntent() {
        return transactional && ProducerEpoch.isKafka(producerId);
    }
}
