package io.hadron.kafka.records;

import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.api.KafkaErrors;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.PartitionReads;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;

/** The parts that the reading requests have in common. */
final class Reads {
    private Reads() {}

    static PartitionReads door(Exchange<?> exchange) {
        return exchange.client()
                .state(PartitionReads.class, () -> new PartitionReads(exchange.door()));
    }

    /** Translates a failure, and tells a leader epoch from the future from an old one. */
    static Errors error(Failure failure, int askedEpoch) {
        Errors error = KafkaErrors.ofRead(failure);
        return error == Errors.FENCED_LEADER_EPOCH && askedEpoch > failure.getKnownTerm()
                ? Errors.UNKNOWN_LEADER_EPOCH
                : error;
    }

    static boolean committedOnly(byte isolationLevel) {
        if (isolationLevel != 0 && isolationLevel != 1) {
            throw Errors.INVALID_REQUEST.exception("unknown isolation level " + isolationLevel);
        }
        return isolationLevel == IsolationLevel.READ_COMMITTED.id();
    }
}
