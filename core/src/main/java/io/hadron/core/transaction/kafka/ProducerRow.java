package io.hadron.core.transaction.kafka;

import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import org.jspecify.annotations.Nullable;

/**
 * The logged state of one transactional id.
 *
 * @param key the first producer id of the row, which names the row in the stored table
 * @param producer the only instance that may write
 * @param previous the same instance before its epoch rose, which may not have heard of that; null
 *     after a takeover
 * @param activeMs the time of the last change, in milliseconds since 1970
 * @param next the open transaction, or else the coming one
 * @param last the latest ended transaction; null after InitProducerId
 */
public record ProducerRow(
        long key,
        String transactionalId,
        ProducerEpoch producer,
        @Nullable ProducerEpoch previous,
        int timeoutMs,
        long activeMs,
        Next next,
        @Nullable Last last) {

    /**
     * A transaction without an outcome. It is open once it has partitions.
     *
     * @param expected the partitions of recent transactions. These may join before the log says so,
     *     so a new leader must assume that they have
     */
    public record Next(long number, long startMs, PartitionSet partitions, PartitionSet expected) {
        static Next unopened(long number, PartitionSet expected) {
            return new Next(number, 0, PartitionSet.EMPTY, expected);
        }
    }

    /**
     * A transaction with its outcome.
     *
     * @param forced whether the controller aborted the transaction by itself
     * @param partitions get the marker; empty once all have confirmed it
     */
    public record Last(KafkaMarker marker, boolean forced, long startMs, PartitionSet partitions) {}

    public boolean isOpen() {
        return next.partitions.size() > 0;
    }

    public boolean isEnding() {
        return last != null && last.partitions.size() > 0;
    }

    /** The partitions of the open or ending transaction. */
    public PartitionSet partitions() {
        return last != null && isEnding() ? last.partitions : next.partitions;
    }

    /** The start of the open transaction, or else of the last one; -1 if there is none. */
    public long startMs() {
        return isOpen() ? next.startMs : last == null ? -1 : last.startMs;
    }

    /**
     * The partitions that may join without a further row. A transaction in the epoch of the last
     * one must be opened in the log: otherwise a new leader could not tell its EndTxn from a
     * repeated one.
     */
    PartitionSet joinable() {
        return isOpen() || !endedBy(producer) ? next.expected : PartitionSet.EMPTY;
    }

    boolean endedBy(ProducerEpoch instance) {
        return last != null && last.marker.producer().equals(instance);
    }

    ProducerRow with(Next nextTransaction, @Nullable Last lastTransaction, long wallMs) {
        return new ProducerRow(
                key,
                transactionalId,
                producer,
                previous,
                timeoutMs,
                wallMs,
                nextTransaction,
                lastTransaction);
    }

    ProducerRow heldBy(ProducerEpoch instance, @Nullable ProducerEpoch before, int newTimeoutMs) {
        return new ProducerRow(
                key, transactionalId, instance, before, newTimeoutMs, activeMs, next, last);
    }

    /** Estimates the heap for the row, with the leader's indexes. */
    long heapBytes() {
        return 600
                + 2L * transactionalId.length()
                + 24L * (partitions().size() + next.expected.size());
    }
}
