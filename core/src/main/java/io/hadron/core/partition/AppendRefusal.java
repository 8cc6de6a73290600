package io.hadron.core.partition;

/**
 * The reason why a batch was refused. A refusal is final for the refused attempt: that attempt
 * appended nothing. It says nothing about earlier attempts with the same sequence.
 */
public enum AppendRefusal {
    /** This replica does not lead the partition, or its term is not established yet. */
    NOT_LEADER,
    /** The disk has reached its high-water mark. */
    DISK_FULL,
    /** Too many bytes are appended but not committed. */
    BACKPRESSURE,
    /** The producer table is full, and all its producers were active recently. */
    TOO_MANY_PRODUCERS,
    /**
     * The number of partitions has changed since the producer chose this one, so keys of the batch
     * may belong to another partition.
     */
    PARTITIONS_CHANGED,
    /** The batch exceeds the size limit of the partition. */
    TOO_LARGE,
    /** The batch is a control batch, which only brokers may write. */
    CONTROL_NOT_ALLOWED,
    /** The partition does not support transactional batches. */
    TRANSACTION_NOT_SUPPORTED,
    /** The partition knows a newer epoch of the producer, so another instance has taken over. */
    STALE_PRODUCER_EPOCH,
    /**
     * An earlier batch of the producer is missing, or this batch overlaps with earlier ones without
     * being a retry.
     */
    OUT_OF_ORDER_SEQUENCE,
    /** The batch was appended long ago, and the partition no longer remembers its offset. */
    DUPLICATE_FORGOTTEN,
    /**
     * The partition does not know the producer, and the batch is not its first: the producer's
     * state has expired. The client may resend a batch that it never sent before, under a new epoch
     * and from sequence 0. A retry may already be in the log, so only the application can decide
     * whether to resend it.
     */
    UNKNOWN_PRODUCER,
    /** The controller does not know the transactional id, or knows another producer id for it. */
    UNKNOWN_TRANSACTIONAL_ID,
    /** The producer has no open transaction that includes the partition. */
    NOT_IN_TRANSACTION,
    /** The producer's previous transaction has not ended in all its partitions yet. */
    TRANSACTION_ENDING
}
