package io.hadron.server.system;

import io.hadron.control.session.BufferPool;
import io.hadron.control.stream.ProduceCall;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.server.api.calls.RequestFailure;
import java.util.List;
import java.util.function.Consumer;

/**
 * This node as an idempotent producer of one system stream, whichever node leads it. One thread.
 */
final class NodeProducer {
    @FunctionalInterface
    interface Ids {
        long next() throws RequestFailure, InterruptedException;
    }

    private final Ids ids;
    private final BufferPool buffers;
    private final Consumer<ProduceCall> route;
    private ProducerStamp next = ProducerStamp.NONE;

    NodeProducer(Ids ids, BufferPool buffers, Consumer<ProduceCall> route) {
        this.ids = ids;
        this.buffers = buffers;
        this.route = route;
    }

    /**
     * Makes one attempt. After a failure the caller must send the same records again.
     *
     * @return false if the partition takes no batch of this size
     */
    boolean send(List<SystemRecord> records) throws RequestFailure, InterruptedException {
        if (!next.isPresent()) {
            next = new ProducerStamp(ids.next(), (short) 0, 0);
        }
        try {
            Append.run(records, next, buffers, route);
        } catch (RequestFailure e) {
            ErrorCode code = ErrorCode.of(e.failure().getCode());
            if (code == ErrorCode.BATCH_TOO_LARGE) {
                next = ProducerStamp.NONE;
                return false;
            }
            if (code == ErrorCode.STALE_PRODUCER || code == ErrorCode.OUT_OF_ORDER_SEQUENCE) {
                // A partition forgets a producer after a long pause, or in a forced recovery.
                next = ProducerStamp.NONE;
            }
            throw e;
        }
        next =
                new ProducerStamp(
                        next.producerId(),
                        next.epoch(),
                        ProducerStamp.sequenceAfter(next.baseSequence(), records.size()));
        return true;
    }
}
