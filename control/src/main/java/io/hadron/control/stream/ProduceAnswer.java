package io.hadron.control.stream;

import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.Resumption;
import io.hadron.proto.wire.Failure;
import org.jspecify.annotations.Nullable;

/** Receives the result of one produced batch, on the partition's shard. */
public interface ProduceAnswer {
    /**
     * The batch has reached the requested acknowledgement level.
     *
     * @param duplicate whether the batch was a retry; the offset is then that of the first attempt
     */
    void acked(long baseOffset, long term, boolean duplicate);

    void failed(Failure failure);

    /** The partition refused the batch. Gives the exact reason in addition to the failure. */
    default void refused(AppendRefusal reason, Failure failure) {
        failed(failure);
    }

    /** Whether the sender of an intent needs {@link #admitted}. */
    default boolean wantsOffset() {
        return false;
    }

    /** The intent has its offset, but is not durable yet. The final answer follows. */
    default void admitted(long baseOffset) {}

    /**
     * Whether an intent in a partition with one replica may be acked when its write is queued. That
     * is safe if the sender's only copy of the decision goes to the same store afterwards.
     */
    default boolean sharesStore() {
        return false;
    }

    /**
     * Whether all earlier batches of the producer were committed. A gap in its sequence then means
     * that the partition has lost them, so the batch is accepted.
     */
    default boolean followsCommitted() {
        return false;
    }

    /**
     * The claim of a batch in one of Kafka's transactions. Null if the sender has {@linkplain
     * KafkaParticipant#join joined} by itself.
     */
    default @Nullable TransactionClaim claim() {
        return null;
    }

    /** Asked when the partition does not know the producer, and the sequence is above 0. */
    default Resumption resumption() {
        return Resumption.NEVER;
    }

    /**
     * In a stream with the broker's timestamps: the time of the batch, or of its first copy. The
     * final answer follows.
     */
    default void stamped(long timeMs) {}

    /** Whether the batch has this leader's present time already, which must not change. */
    default boolean hasLeadersTime() {
        return false;
    }
}
