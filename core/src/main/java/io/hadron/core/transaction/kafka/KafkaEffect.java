package io.hadron.core.transaction.kafka;

import io.hadron.core.model.KafkaMarker;

/** An order of the {@link KafkaMachine} to its driver. */
public sealed interface KafkaEffect {
    /** Append {@link KafkaMachine#takeWrite} at the end of this turn. */
    record WriteDue() implements KafkaEffect {}

    record Respond(long call, KafkaOutcome outcome) implements KafkaEffect {}

    /** Send a marker to the leader of a partition. The message may be lost. */
    record SendMarker(long group, KafkaMarker marker) implements KafkaEffect {}

    /** The outcome of the row's last transaction is committed. */
    record Decided(ProducerRow row, Cause cause) implements KafkaEffect {}

    /** The reason for the end of a transaction. */
    enum Cause {
        CLIENT,
        /** InitProducerId has met the open transaction. */
        NEW_EPOCH,
        TIMEOUT,
        OPERATOR,
        /** A partition knows a later state than the controller, after a forced recovery. */
        LOST_STATE,
        /** An expired id may have had a transaction that an earlier leader did not log. */
        EXPIRY
    }
}
