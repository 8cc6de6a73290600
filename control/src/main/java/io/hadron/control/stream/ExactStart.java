package io.hadron.control.stream;

import io.hadron.control.session.Reply;
import io.hadron.proto.wire.Failure;

/**
 * Moves the first offset for Kafka's consumers into a batch, where a trim cannot put the low mark.
 * The offset goes through the log, so that every later leader has it. Shard thread only.
 */
public final class ExactStart implements PartitionReader {
    private final KafkaOffsets offsets;
    private final long start;
    private final Reply<Long> reply;

    private ExactStart(KafkaOffsets offsets, long start, Reply<Long> reply) {
        this.offsets = offsets;
        this.start = start;
        this.reply = reply;
    }

    /** Answers with the new first offset, which stops at an open transaction. */
    public static void raise(StreamController partition, long offset, Reply<Long> reply) {
        if (!partition.isServing()) {
            reply.fail(partition.notServing());
            return;
        }
        KafkaOffsets offsets = new KafkaOffsets(partition);
        long start = Math.min(offset, offsets.lastStable());
        if (start > offsets.start()) {
            partition.transactions().appendKafkaStart(start);
        }
        new ExactStart(offsets, start, reply).dataArrived();
    }

    @Override
    public void dataArrived() {
        if (offsets.start() >= start) {
            reply.answer(offsets.start());
        } else {
            offsets.partition().watchers().awaitData(this);
        }
    }

    @Override
    public void failed(Failure failure) {
        reply.fail(failure);
    }
}
