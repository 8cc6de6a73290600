package io.hadron.control.stream;

import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.proto.wire.peer.KafkaEnd;

/** Converts the markers of Kafka's transactions to messages and back. */
public final class KafkaEnds {
    private KafkaEnds() {}

    public static KafkaEnd.Builder message(KafkaMarker marker) {
        return KafkaEnd.newBuilder()
                .setProducer(marker.producer().id())
                .setEpoch(marker.producer().epoch())
                .setNumber(marker.number())
                .setCommit(marker.commit());
    }

    public static KafkaMarker marker(KafkaEnd end) {
        return new KafkaMarker(
                new ProducerEpoch(end.getProducer(), end.getEpoch()),
                end.getNumber(),
                end.getCommit());
    }
}
