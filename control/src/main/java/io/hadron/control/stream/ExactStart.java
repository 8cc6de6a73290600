package io.hadron.control.stream;

import io.hadron.control.log.LowMarkPoll;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.ShardTimer;
import io.hadron.proto.wire.Failure;
import org.jspecify.annotations.Nullable;

/**
 * Raises the first offset for Kafka's consumers after a trim, and answers once every later leader
 * will have that offset. Shard thread only.
 *
 * <p>Usually all replicas confirm the low mark. The offset goes through the log if it lies inside a
 * batch, or if a replica is silent. That way takes an offset, which consumers see as lag. A dense
 * stream uses its {@link PartitionStart} instead.
 */
public final class ExactStart implements PartitionReader {
    private static final long PATIENCE_MS = 2_000;

    private final StreamController partition;
    private final LowMarkPoll poll;
    private final long start;
    private final Reply<Long> reply;
    private @Nullable ShardTimer timer;

    private ExactStart(StreamController partition, long start, Reply<Long> reply) {
        this.partition = partition;
        this.poll = partition.log().cleaning().lowMarks();
        this.start = start;
        this.reply = reply;
    }

    /** Answers with the new first offset, which stops at an open transaction. */
    public static void raise(StreamController partition, long offset, Reply<Long> reply) {
        Failure refusal =
                partition.isServing() ? MirrorWrites.refusal(partition) : partition.notServing();
        if (refusal != null) {
            reply.fail(refusal);
            return;
        }
        if (partition.spec().isDense()) {
            partition.start().raise(offset, reply);
            return;
        }
        long start = Math.min(offset, new KafkaOffsets(partition).lastStable());
        new ExactStart(partition, start, reply).begin();
    }

    /** Like {@link #raise}, but stops at the present first offset. */
    public static void confirm(StreamController partition, long offset, Reply<Long> reply) {
        raise(partition, Math.min(offset, new KafkaOffsets(partition).start()), reply);
    }

    private void begin() {
        if (!isFinal()) {
            if (start <= partition.firstBatchOffset()
                    && poll.ask(start, partition.watchers()::wake)) {
                timer = partition.shard().schedule(PATIENCE_MS, this::overdue);
            } else {
                partition.transactions().appendKafkaStart(start);
            }
        }
        dataArrived();
    }

    private void overdue() {
        timer = null;
        if (partition.log().isAlone()) {
            // An append would wait for the same disk.
            timer = partition.shard().schedule(PATIENCE_MS, this::overdue);
        } else if (!isFinal()) {
            partition.transactions().appendKafkaStart(start);
        }
    }

    private boolean isFinal() {
        PartitionTier tier = partition.tier();
        // The low marks of a tiered partition say nothing about deletion.
        return start <= partition.intents().kafkaStart()
                || (tier != null && start <= tier.row().first())
                || start <= Math.min(poll.storedByAll(), partition.firstBatchOffset());
    }

    @Override
    public void dataArrived() {
        if (isFinal()) {
            cancelTimer();
            reply.answer(new KafkaOffsets(partition).start());
        } else if (partition.isServing()) {
            partition.watchers().awaitData(this);
        } else {
            failed(partition.notServing());
        }
    }

    @Override
    public void failed(Failure failure) {
        cancelTimer();
        reply.fail(failure);
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
        }
    }
}
