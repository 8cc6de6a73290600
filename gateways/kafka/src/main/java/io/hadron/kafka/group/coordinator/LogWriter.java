package io.hadron.kafka.group.coordinator;

import io.hadron.core.model.ProducerEpoch;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.jspecify.annotations.Nullable;

/**
 * Appends the library's batches to the tenure that its state was loaded from, and to no later one.
 */
final class LogWriter implements PartitionWriter {

    private record Verified(Tenure tenure, long transaction) {}

    private final TopicImage topics;
    private final LogLoader loader;
    private final Map<TopicPartition, Tenure> active = new ConcurrentHashMap<>();

    /** Weak, since the library drops the guard of a commit that it refuses. */
    private final Map<VerificationGuard, Verified> verified =
            Collections.synchronizedMap(new WeakHashMap<>());

    private @Nullable LogConfig config;

    LogWriter(TopicImage topics, LogLoader loader) {
        this.topics = topics;
        this.loader = loader;
    }

    @Override
    public void registerListener(TopicPartition place, PartitionWriter.Listener listener) {
        Tenure tenure = loader.takeLoaded(place);
        active.put(place, tenure);
        tenure.activate(listener);
    }

    @Override
    public void deregisterListener(TopicPartition place, PartitionWriter.Listener listener) {
        Tenure tenure = active.remove(place);
        if (tenure != null) {
            tenure.end();
        }
    }

    @Override
    public LogConfig config(TopicPartition place) {
        if (config == null) {
            config =
                    new LogConfig(
                            Map.of(
                                    TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
                                    Math.min(
                                            Coordinator.MAX_BATCH_BYTES,
                                            tenure(place).maxBatchBytes())));
        }
        return config;
    }

    @Override
    public long append(
            TopicPartition place,
            VerificationGuard guard,
            MemoryRecords records,
            short transactionVersion) {
        Tenure tenure = tenure(place);
        RecordBatch batch = records.firstBatch();
        if (batch.isControlBatch()) {
            long end = tenure.appendMarker(batch.producerId());
            tenure.keys.ended(
                    batch.producerId(),
                    ControlRecordType.parse(batch.iterator().next().key())
                            == ControlRecordType.COMMIT);
            return end;
        }
        if (!batch.isTransactional()) {
            return append(tenure, records, 0);
        }
        Verified joined = verified.remove(guard);
        if (joined == null || !joined.tenure().equals(tenure)) {
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
        }
        return append(tenure, GroupRecords.withTopicIds(batch, topics), joined.transaction());
    }

    private long append(Tenure tenure, MemoryRecords records, long transaction) {
        if (records.sizeInBytes() > config(tenure.place).maxMessageSize()) {
            throw Errors.MESSAGE_TOO_LARGE.exception();
        }
        RecordBatch batch = records.firstBatch();
        tenure.keys.requireRoom(batch);
        long end = tenure.append(records, transaction);
        batch.forEach(record -> tenure.keys.add(record, batch.producerId()));
        return end;
    }

    @Override
    public CompletableFuture<VerificationGuard> maybeStartTransactionVerification(
            TopicPartition place,
            String transactionalId,
            long producerId,
            short epoch,
            int version) {
        Tenure tenure = tenure(place);
        return tenure.join(transactionalId, new ProducerEpoch(producerId, epoch), version)
                .thenApply(transaction -> {
                    VerificationGuard guard = new VerificationGuard();
                    verified.put(guard, new Verified(tenure, transaction));
                    return guard;
                });
    }

    @Override
    public CompletableFuture<Void> deleteRecords(TopicPartition place, long before) {
        throw new UnsupportedOperationException("only compaction shortens this log");
    }

    private Tenure tenure(TopicPartition place) {
        Tenure tenure = active.get(place);
        if (tenure == null) {
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
        }
        return tenure;
    }
}
