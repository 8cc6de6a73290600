package io.hadron.control.stream;

import io.hadron.control.session.Payload;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import java.util.concurrent.TimeUnit;

/**
 * A request to append one batch to a partition. The batch has been validated.
 *
 * @param partitions number of partitions of the stream when the producer chose this one; 0 = not
 *     checked
 * @param payload the batch; valid until {@code release} runs
 * @param acks acknowledgement level at which to answer
 * @param timeoutMs time limit for the answer
 * @param answer called once, on the shard
 * @param release called once, on the shard, when the batch is durable or refused. Frees the batch
 *     and its reserved memory; a slow disk thereby slows producers down
 */
public record ProduceCall(
        BatchInfo batch,
        int partitions,
        Payload payload,
        AckLevel acks,
        int timeoutMs,
        ProduceAnswer answer,
        Runnable release) {
    /** A call that is valid for any number of partitions. */
    public ProduceCall(
            BatchInfo batch,
            Payload payload,
            AckLevel acks,
            int timeoutMs,
            ProduceAnswer answer,
            Runnable release) {
        this(batch, 0, payload, acks, timeoutMs, answer, release);
    }

    /** Whether the number of partitions has changed since the producer chose this one. */
    boolean isMisplaced(StreamSpec now) {
        return partitions > 0 && partitions != now.partitions();
    }

    /** Returns this call with its timeout reduced to the time left until the deadline. */
    ProduceCall until(long deadlineNanos, long nowNanos) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - nowNanos);
        return new ProduceCall(
                batch, partitions, payload, acks, Math.clamp(left, 1, timeoutMs), answer, release);
    }

    ProduceCall withMaxTimestamp(long timeMs) {
        BatchInfo stamped =
                new BatchInfo(
                        batch.count(),
                        batch.sizeBytes(),
                        timeMs,
                        batch.producerId(),
                        batch.producerEpoch(),
                        batch.baseSequence(),
                        batch.transactional(),
                        batch.control());
        return new ProduceCall(stamped, partitions, payload, acks, timeoutMs, answer, release);
    }

    long deadlineNanos(long nowNanos) {
        return nowNanos + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }
}
