package io.hadron.core.partition;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.ProducerEpoch;

/**
 * A batch of a transaction at its place in the log: the offsets from {@code from} up to, but not
 * including, {@code to}.
 *
 * @param epoch the producer's epoch in one of Kafka's transactions, otherwise 0
 */
public record Intent(long transaction, long from, long to, int epoch) {
    public Intent {
        Invariant.check(from >= 0 && from < to, "invalid intent from %d to %d", from, to);
        epoch = ProducerEpoch.isKafka(transaction) ? epoch : 0;
    }

    public long count() {
        return to - from;
    }
}
