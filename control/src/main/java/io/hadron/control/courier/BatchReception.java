package io.hadron.control.courier;

import com.google.protobuf.ByteString;
import io.hadron.control.session.BufferPool;
import io.hadron.control.session.Failures;
import io.hadron.control.session.OutOfBuffersException;
import io.hadron.control.session.Payload;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.NodeId;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.peer.BatchAnswer;
import io.hadron.proto.wire.peer.BatchPart;
import io.hadron.proto.wire.peer.NodeMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the batches that other nodes send in parts, and appends them to their partitions. Not
 * thread-safe: the network calls it from one thread at a time.
 */
public final class BatchReception {
    /** Upper limit for the timeout that a sender may request. */
    private static final int MAX_TIMEOUT_MS = 60_000;

    /**
     * A node may have twice as many incomplete bytes here as its courier allows to be unanswered.
     */
    private static final long PARTIAL_FACTOR = 2;

    private record Key(NodeId from, long number) {}

    private static final class OpenBatch {
        private final Payload payload;
        private int filled;

        private OpenBatch(Payload payload) {
            this.payload = payload;
        }
    }

    private final CourierPort port;
    private final LongFunction<@Nullable StreamController> partitions;
    private final BufferPool buffers;
    private final int maxBatchBytes;
    private final Map<Key, OpenBatch> partials = new HashMap<>();
    private final Map<NodeId, Long> partialBytes = new HashMap<>();

    /**
     * @param partitions finds the open partition of a control group on this node; null if there is
     *     none
     */
    public BatchReception(
            CourierPort port,
            LongFunction<@Nullable StreamController> partitions,
            BufferPool buffers,
            int maxBatchBytes) {
        this.port = port;
        this.partitions = partitions;
        this.buffers = buffers;
        this.maxBatchBytes = maxBatchBytes;
    }

    /** Handles one part of a batch. */
    public void received(NodeId from, BatchPart part) {
        Key key = new Key(from, part.getNumber());
        if (part.getPosition() == 0 && !begin(key, part)) {
            return;
        }
        OpenBatch partial = partials.get(key);
        if (partial == null) {
            return; // the batch was refused, or its first part was lost with a connection
        }
        ByteString content = part.getContent();
        if (part.getPosition() != partial.filled
                || content.isEmpty()
                || content.size() > partial.payload.size() - partial.filled) {
            drop(key);
            fail(
                    key,
                    Failures.of(
                            ErrorCode.INVALID_REQUEST,
                            "a part of the batch is missing or too long"));
            return;
        }
        content.copyTo(partial.payload.bytes().position(partial.filled));
        partial.filled += content.size();
        if (partial.filled == partial.payload.size()) {
            partial.payload.retain();
            drop(key);
            produce(key, part, partial.payload);
        }
    }

    private boolean begin(Key key, BatchPart part) {
        int size = part.getSize();
        if (size < 1 || size > maxBatchBytes) {
            refuse(
                    key,
                    AppendRefusal.TOO_LARGE,
                    "the batch has "
                            + Integer.toUnsignedString(size)
                            + " bytes, at most "
                            + maxBatchBytes
                            + " are allowed");
            return false;
        }
        long before = partialBytes.getOrDefault(key.from(), 0L);
        if (partials.containsKey(key)
                || (before > 0 && before + size > PARTIAL_FACTOR * BatchCourier.UNDER_WAY_BYTES)) {
            fail(key, Failures.of(ErrorCode.OVERLOADED, "too many incomplete batches"));
            return false;
        }
        try {
            partials.put(key, new OpenBatch(buffers.allocate(size)));
            partialBytes.put(key.from(), before + size);
            return true;
        } catch (OutOfBuffersException e) {
            fail(key, Failures.of(ErrorCode.OVERLOADED, String.valueOf(e.getMessage())));
            return false;
        }
    }

    private void drop(Key key) {
        OpenBatch partial = partials.remove(key);
        if (partial != null) {
            int size = partial.payload.size();
            partialBytes.computeIfPresent(
                    key.from(), (node, bytes) -> bytes == size ? null : bytes - size);
            partial.payload.release();
        }
    }

    /** Drops the incomplete batches of a node whose connection broke. */
    public void down(NodeId node) {
        partials.keySet().stream()
                .filter(key -> key.from().equals(node))
                .toList()
                .forEach(this::drop);
    }

    private void produce(Key key, BatchPart part, Payload batch) {
        StreamController partition = partitions.apply(part.getGroup());
        BatchInfo info = info(batch);
        if (partition == null || info == null) {
            batch.release();
            fail(
                    key,
                    partition == null
                            ? Failures.of(ErrorCode.NOT_LEADER, "the partition is not open here")
                            : Failures.of(
                                    ErrorCode.INVALID_BATCH,
                                    "not a valid batch of an idempotent producer"));
            return;
        }
        ProduceCall call =
                new ProduceCall(
                        info,
                        batch,
                        AckLevel.MAJORITY,
                        Math.clamp(Integer.toUnsignedLong(part.getTimeoutMs()), 1, MAX_TIMEOUT_MS),
                        new Answer(key, part),
                        batch::release);
        partition.shard().execute(() -> partition.produce(call));
    }

    /** Returns null if the payload is not exactly one valid batch of an idempotent producer. */
    private static @Nullable BatchInfo info(Payload batch) {
        try {
            BatchView view = BatchView.of(batch.bytes(), 0);
            return view.sizeBytes() != batch.size()
                            || view.producerId() < 0
                            || view.isControl()
                            || !view.hasValidCrc()
                    ? null
                    : view.isTransactional()
                            ? BatchInfo.intent(
                                    view.lastOffsetDelta() + 1,
                                    view.sizeBytes(),
                                    view.maxTimestamp(),
                                    view.producerId())
                            : BatchInfo.idempotent(
                                    view.lastOffsetDelta() + 1,
                                    view.sizeBytes(),
                                    view.maxTimestamp(),
                                    view.producerId(),
                                    view.producerEpoch(),
                                    view.baseSequence());
        } catch (BatchFormatException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Sends the result of an append back to the other node. Called on the partition's shard. */
    private final class Answer implements ProduceAnswer {
        private final Key key;
        private final boolean wantsOffset;
        private final boolean followsCommitted;

        private Answer(Key key, BatchPart part) {
            this.key = key;
            this.wantsOffset = part.getTellOffset();
            this.followsCommitted = part.getFollowsCommitted();
        }

        @Override
        public boolean followsCommitted() {
            return followsCommitted;
        }

        @Override
        public boolean wantsOffset() {
            return wantsOffset;
        }

        @Override
        public void admitted(long baseOffset) {
            send(key, BatchAnswer.newBuilder().setBaseOffset(baseOffset).setAdmitted(true));
        }

        @Override
        public void acked(long baseOffset, long term, boolean duplicate) {
            send(
                    key,
                    BatchAnswer.newBuilder()
                            .setBaseOffset(baseOffset)
                            .setTerm(term)
                            .setDuplicate(duplicate));
        }

        @Override
        public void failed(Failure failure) {
            fail(key, failure);
        }

        @Override
        public void refused(AppendRefusal reason, Failure failure) {
            send(
                    key,
                    BatchAnswer.newBuilder()
                            .setRefusal(reason.name())
                            .setFailure(failure.toByteString()));
        }
    }

    private void refuse(Key key, AppendRefusal reason, String detail) {
        send(
                key,
                BatchAnswer.newBuilder()
                        .setRefusal(reason.name())
                        .setFailure(Failures.refused(reason, detail).toByteString()));
    }

    private void fail(Key key, Failure failure) {
        send(key, BatchAnswer.newBuilder().setFailure(failure.toByteString()));
    }

    private void send(Key key, BatchAnswer.Builder answer) {
        port.send(
                key.from(),
                NodeMessage.newBuilder().setBatchAnswer(answer.setNumber(key.number())).build());
    }
}
