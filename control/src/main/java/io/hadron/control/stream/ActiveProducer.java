package io.hadron.control.stream;

import io.hadron.core.model.KafkaMarker;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.ProducerRecord;
import java.util.List;

/**
 * A producer that a partition remembers.
 *
 * @param openFrom the first offset of its open transaction, or -1
 * @param controllerTerm the term in the number of its last marker, or -1
 */
public record ActiveProducer(ProducerRecord record, long openFrom, int controllerTerm) {

    /** Returns all producers of a partition. Shard thread only. */
    public static List<ActiveProducer> of(StreamController partition) {
        return partition.tables().producerRecords().stream()
                .map(record -> {
                    Intent open = partition.intents().firstOf(record.producerId());
                    KafkaMarker last =
                            partition.transactions().lastMarkers().of(record.producerId());
                    return new ActiveProducer(
                            record,
                            open == null ? -1 : open.from(),
                            last == null ? -1 : (int) (last.number() >>> KafkaMarker.COUNTER_BITS));
                })
                .toList();
    }
}
