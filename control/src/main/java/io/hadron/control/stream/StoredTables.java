package io.hadron.control.stream;

import io.hadron.control.log.StoredState;
import io.hadron.core.machine.PagedBits;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ControlBatch;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Reads the last checkpoint of a partition's tables, without the shard. Blocks on the disk. For
 * short use by one thread.
 */
public final class StoredTables {
    private final StoredState state;
    private final LongPredicate dropped;
    private final Map<Long, Optional<ProducerRecord>> producers = new HashMap<>();

    public StoredTables(StoredState state) {
        this.state = state;
        this.dropped =
                PagedBits.stored(
                        page -> state.get(TransactionState.key(TransactionState.DROPPED, page)));
    }

    /** Whether the batch belongs to a transaction that was rolled back. */
    public boolean isDropped(BatchView batch) {
        return batch.isTransactional() && dropped.test(batch.baseOffset());
    }

    public boolean knowsProducerOf(BatchView batch) {
        return producerOf(batch).isPresent();
    }

    /** Whether the batch is among the last ones of its producer, whose retries are recognized. */
    public boolean names(BatchView batch) {
        return producerOf(batch).stream()
                .flatMap(producer -> producer.batches().stream())
                .anyMatch(named -> named.baseOffset() == batch.baseOffset());
    }

    /**
     * Whether a marker of Kafka's transactions is its producer's last one. A new replica needs that
     * marker to recognize late messages.
     */
    public boolean isLastMarker(BatchView batch) {
        KafkaMarker marker =
                KafkaMarker.decode(
                        Objects.requireNonNull(
                                ControlBatch.valueOf(batch, ControlBatch.KAFKA_MARKER)));
        byte[] last =
                state.get(
                        TransactionState.key(
                                TransactionState.LAST_MARKERS, marker.producer().id()));
        return last != null && KafkaMarker.decode(ByteBuffer.wrap(last)).equals(marker);
    }

    private Optional<ProducerRecord> producerOf(BatchView batch) {
        return batch.producerId() < 0
                ? Optional.empty()
                : producers.computeIfAbsent(
                        batch.producerId(),
                        id ->
                                Optional.ofNullable(state.get(ProducerState.key(id)))
                                        .map(row -> ProducerRecord.decode(id, row)));
    }
}
