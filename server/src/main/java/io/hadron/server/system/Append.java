package io.hadron.server.system;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.OutOfBuffersException;
import io.hadron.control.session.Payload;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.calls.RequestFailure;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** One attempt to append records to a partition. */
final class Append implements ProduceAnswer {
    private static final int TIMEOUT_MS = 5_000;

    private final CompletableFuture<Optional<Failure>> result = new CompletableFuture<>();

    private Append() {}

    /** Hands a batch to the route, and waits until a majority has it. */
    static void run(
            List<SystemRecord> records,
            ProducerStamp stamp,
            BufferPool buffers,
            Consumer<ProduceCall> route)
            throws RequestFailure, InterruptedException {
        ByteBuffer batch = SystemRecord.batch(records, stamp);
        long newest = BatchView.of(batch, 0).maxTimestamp();
        BatchInfo info =
                stamp.isPresent()
                        ? BatchInfo.idempotent(
                                records.size(),
                                batch.limit(),
                                newest,
                                stamp.producerId(),
                                stamp.epoch(),
                                stamp.baseSequence())
                        : BatchInfo.plain(records.size(), batch.limit(), newest);
        Payload payload = pooled(batch, buffers);
        Append append = new Append();
        route.accept(
                new ProduceCall(
                        info, payload, AckLevel.MAJORITY, TIMEOUT_MS, append, payload::release));
        Optional<Failure> failure = await(append.result);
        if (failure.isPresent()) {
            throw new RequestFailure(failure.get());
        }
    }

    /** The tail cache keeps the batch, and its budget is for direct memory, not for the heap. */
    private static Payload pooled(ByteBuffer batch, BufferPool buffers) throws RequestFailure {
        try {
            Payload payload = buffers.allocate(batch.remaining());
            payload.bytes().put(batch);
            return payload;
        } catch (OutOfBuffersException e) {
            throw new RequestFailure(ErrorCode.OVERLOADED, String.valueOf(e.getMessage()));
        }
    }

    /** Waits for the answer of a shard or of another node. */
    static <T> T await(CompletableFuture<T> answer) throws RequestFailure, InterruptedException {
        try {
            return answer.get(2L * TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new RequestFailure(ErrorCode.TIMEOUT, "the partition does not answer");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    @Override
    public void acked(long baseOffset, long term, boolean duplicate) {
        result.complete(Optional.empty());
    }

    @Override
    public void failed(Failure failure) {
        result.complete(Optional.of(failure));
    }
}
