package io.hadron.kafka.share;

import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.proto.wire.Settlement;
import io.hadron.proto.wire.Verdict;

/** Consecutive records of one delivery, without {@code to}. */
record Run(long from, long to, int attempt, DeliveryToken token) {
    long count() {
        return to - from;
    }

    Run within(long start, long end) {
        return new Run(Math.max(from, start), Math.min(to, end), attempt, token);
    }

    Settlement settlement(Verdict verdict) {
        return Settlement.newBuilder()
                .setDelivery(token.number())
                .setTerm(token.term())
                .setEpoch(token.epoch())
                .setVerdict(verdict)
                .setReason(verdict == Verdict.REJECT ? "rejected by a Kafka share consumer" : "")
                .addRanges(from)
                .addRanges(count())
                .build();
    }
}
