package io.hadron.control.consumer;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.proto.batch.BatchExcerpt;
import io.hadron.proto.batch.BatchView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses the bytes of each push to one consumer: whole batches, excerpts, or none if the consumer
 * has the batch.
 */
final class SentBatches {
    private static final int SMALL_BATCH_BYTES = 16 << 10;

    /** An excerpt is at most this fraction of its batch. */
    private static final int FRACTION = 4;

    /** Each excerpt checks the whole batch, so more of them cost more than sending the batch. */
    private static final int EXCERPTS_PER_BATCH = 16;

    /** The base offset of the whole batch that the consumer has kept, or -1. */
    private long kept = -1;

    private long lastEnd = Long.MAX_VALUE;

    boolean isKept(StoredBatch batch) {
        return batch.baseOffset() == kept;
    }

    /**
     * Returns the payload for messages between these offsets. Takes over a reference of each batch.
     */
    List<Payload> next(List<StoredBatch> batches, long from, long to) {
        long takenByOthers = from - lastEnd;
        lastEnd = to;
        List<Payload> payload = new ArrayList<>(batches.size());
        for (StoredBatch batch : batches) {
            if (isKept(batch)) {
                batch.payload().release();
                continue;
            }
            ByteBuffer excerpt =
                    isShared(batch, to - from, takenByOthers)
                            ? BatchExcerpt.of(BatchView.of(batch.payload().bytes(), 0), from, to)
                            : null;
            if (excerpt == null) {
                payload.add(batch.payload());
                kept = batch.baseOffset();
            } else {
                batch.payload().release();
                payload.add(new HeapPayload(excerpt));
                kept = -1;
            }
        }
        return payload;
    }

    /** Whether the consumer will probably get only a small part of the batch. */
    private static boolean isShared(StoredBatch batch, long own, long takenByOthers) {
        long records = batch.lastOffset() - batch.baseOffset() + 1;
        return batch.payload().size() > SMALL_BATCH_BYTES
                && own * FRACTION <= Math.min(records, takenByOthers)
                && takenByOthers >= records / EXCERPTS_PER_BATCH;
    }
}
