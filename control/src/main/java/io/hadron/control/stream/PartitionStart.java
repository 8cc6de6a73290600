package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.ShardTimer;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.cluster.RaiseStarts;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.util.List;
import java.util.function.Consumer;

/**
 * The offset below which the records of a dense partition were deleted on request. The metadata
 * hold it, so it takes no offset, and it may lie inside a batch. The batches below it are trimmed
 * after its commit. Shard thread only.
 */
public final class PartitionStart {
    private static final long RETRY_MS = 200;
    private static final long PATIENCE_MS = 8_000;

    /** The way to the cluster controller. */
    @FunctionalInterface
    public interface Sender {
        /**
         * Sends a start once. It replaces an unsent one of the same partition.
         *
         * @param then learns on any thread whether the start is known to be committed
         */
        void send(RaiseStarts.Start start, Consumer<Boolean> then);
    }

    private final StreamController partition;
    private Sender sender = (_, _) -> {};
    private long committed;

    /** Above the committed start exactly while a request of this term is under way. */
    private long wanted;

    /** The batch that holds the start, so that retention does not read it again and again. */
    private long firstBatchBase;

    private long firstBatchEnd;

    PartitionStart(StreamController partition) {
        this.partition = partition;
    }

    public void sendBy(Sender next) {
        sender = next;
    }

    /** Returns the start, but at most the committed end; 0 = nothing was deleted on request. */
    public long offset() {
        return Math.min(
                Math.max(copied(), partition.isServing() ? committed : stored()),
                partition.log().committedEnd());
    }

    /** A copy stores the start of its source with its first batch, before the metadata have it. */
    private long copied() {
        CopyTables copy =
                partition.log().originIndex().start() == 0 ? null : partition.tables().copy();
        return copy == null ? 0 : copy.start();
    }

    /** Returns the start of a leader. It lies beyond the end of a log that has lost records. */
    long committed() {
        return committed;
    }

    /** A term begins after the starts of all earlier terms, so this node's metadata have them. */
    void lead() {
        committed = stored();
        wanted = committed;
        firstBatchEnd = 0;
    }

    private long stored() {
        ControlGroup group =
                partition.spec().isDense() ? partition.metadata().controlGroup(id()) : null;
        return group == null ? 0 : group.start();
    }

    private ControlGroupId id() {
        return new ControlGroupId(partition.log().group());
    }

    /**
     * Deletes the committed records below an offset, up to the first open transaction. Answers with
     * the first offset, once no later leader can serve the deleted records.
     */
    public void raise(long offset, Reply<Long> reply) {
        if (partition.isServing()) {
            follow(offset);
            new Deletion(allowed(offset), reply).dataArrived();
        } else {
            reply.fail(partition.notServing());
        }
    }

    /** Like {@link #raise} without an answer. Only the leader of a dense partition acts on it. */
    public void follow(long offset) {
        if (offset > wanted && partition.isServing() && partition.spec().isDense()) {
            boolean isIdle = wanted == committed;
            wanted = Math.max(wanted, allowed(offset));
            if (isIdle) {
                send(partition.log().term());
            }
        }
    }

    private long allowed(long offset) {
        return Math.min(offset, new KafkaOffsets(partition).lastStable());
    }

    private boolean leads(long term) {
        return partition.isServing() && partition.log().term() == term;
    }

    private void send(long term) {
        if (leads(term) && wanted > committed) {
            var start = new RaiseStarts.Start(id(), term, wanted);
            sender.send(start, done -> partition.shard().execute(() -> answered(start, done)));
        }
    }

    private void answered(RaiseStarts.Start start, boolean done) {
        if (!leads(start.term())) {
            return;
        }
        if (done) {
            committed = start.offset();
            send(start.term());
            partition.watchers().wake();
            trim();
        } else {
            partition.shard().schedule(RETRY_MS, () -> send(start.term()));
        }
    }

    /** Frees the batches below the start. A crash or a failed read may have left them. */
    void trim() {
        ReplicaLog log = partition.log();
        long start = offset();
        if (start <= partition.firstBatchOffset()) {
            return;
        }
        if (start == log.committedEnd()) {
            partition.trim(start, _ -> {});
        } else if (start < firstBatchEnd) {
            partition.trim(firstBatchBase, _ -> {});
        } else {
            boolean _ = partition.read(start, 1, this::trimBefore);
        }
    }

    private void trimBefore(ReadResult result) {
        if (result instanceof ReadResult.Batches(List<StoredBatch> found) && !found.isEmpty()) {
            firstBatchBase = found.getFirst().baseOffset();
            firstBatchEnd = found.getFirst().lastOffset() + 1;
            found.forEach(batch -> batch.payload().release());
            partition.trim(firstBatchBase, _ -> {});
        }
    }

    /** A caller that waits for the commit of a start. */
    private final class Deletion implements PartitionReader {
        private final long offset;
        private final Reply<Long> reply;
        private final ShardTimer timer;

        Deletion(long offset, Reply<Long> reply) {
            this.offset = offset;
            this.reply = reply;
            this.timer = partition.shard().schedule(PATIENCE_MS, this::overdue);
        }

        @Override
        public void dataArrived() {
            if (offset <= committed) {
                timer.cancel();
                reply.answer(partition.firstOffset());
            } else {
                partition.watchers().awaitData(this);
            }
        }

        private void overdue() {
            partition.watchers().stopWaiting(this);
            reply.fail(
                    Failures.of(
                            ErrorCode.TIMEOUT,
                            "the cluster controller has not confirmed the deletion in "
                                    + partition.place()
                                    + " yet"));
        }

        @Override
        public void failed(Failure failure) {
            timer.cancel();
            // The start may be committed, so the outcome is unknown.
            reply.fail(Failures.of(ErrorCode.LEADER_CHANGED, failure.getMessage()));
        }
    }
}
