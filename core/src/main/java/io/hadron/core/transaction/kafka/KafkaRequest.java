package io.hadron.core.transaction.kafka;

import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import org.jspecify.annotations.Nullable;

/** A request about one transactional id. Each gets one {@link KafkaOutcome}. */
public sealed interface KafkaRequest {
    String transactionalId();

    /**
     * InitProducerId: aborts an open transaction, waits for its end, and raises the epoch.
     *
     * @param known the id and epoch of a running instance; null for a new one, which fences all
     *     others
     */
    record Init(String transactionalId, int timeoutMs, @Nullable ProducerEpoch known)
            implements KafkaRequest {
        /** Refuses values that a row cannot store. */
        public Init {
            if (transactionalId.length() > Short.MAX_VALUE
                    || timeoutMs < 1
                    || (known != null && (known.id() < 0 || known.epoch() < 0))) {
                throw new IllegalArgumentException("invalid transactional id, timeout or producer");
            }
        }
    }

    /** AddPartitionsToTxn and AddOffsetsToTxn: opens the transaction, and adds partitions. */
    record Add(String transactionalId, ProducerEpoch producer, PartitionSet partitions)
            implements KafkaRequest {}

    /**
     * A partition asks whether it belongs to the transaction.
     *
     * @param adds whether the request acts like {@link Add}
     * @param last the partition's last marker of the producer id
     */
    record Join(
            String transactionalId,
            ProducerEpoch producer,
            PartitionSet partition,
            boolean adds,
            @Nullable KafkaMarker last)
            implements KafkaRequest {}

    /**
     * EndTxn.
     *
     * @param raisesEpoch true in transaction version 2
     */
    record End(String transactionalId, ProducerEpoch producer, boolean commit, boolean raisesEpoch)
            implements KafkaRequest {}
}
