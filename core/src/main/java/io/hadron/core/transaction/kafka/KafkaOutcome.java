package io.hadron.core.transaction.kafka;

import io.hadron.core.model.ProducerEpoch;

/** The answer to a {@link KafkaRequest}. */
public sealed interface KafkaOutcome {
    /**
     * The request has taken effect.
     *
     * @param producer the id and epoch for the client's next requests
     * @param number the number of the open or coming transaction
     */
    record Granted(ProducerEpoch producer, long number) implements KafkaOutcome {}

    enum Refused implements KafkaOutcome {
        /** The transactional id is unknown, or has another producer id. */
        UNKNOWN_PRODUCER,
        /** The epoch is not the current one. */
        FENCED,
        /** The partition is not in an open transaction, or the transaction ended the other way. */
        WRONG_STATE,
        /** The last transaction is still ending. The client may repeat the request. */
        BUSY,
        /** There is no room for another transactional id. */
        FULL
    }
}
