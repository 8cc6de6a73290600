package io.hadron.control.consumer;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.proto.batch.BatchExcerpt;
import io.hadron.proto.batch.BatchView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

    /** Excerpts are copies on the heap, and hundreds of groups may pull one batch at once. */
    private static final int PENDING_EXCERPT_BYTES = 256 << 10;

    /** The base offset of the whole batch that the consumer has kept, or -1. */
    private long kept = -1;

    private long lastEnd = Long.MAX_VALUE;

    /** The base offset of the batch of the last push, if that was an aside; else -1. */
    private long lastAside = -1;

    private final boolean knowsAsides;

    SentBatches(boolean knowsAsides) {
        this.knowsAsides = knowsAsides;
    }

    /**
     * Decides if a push leaves the kept batch with the consumer. Otherwise each retry of an old
     * message would send its whole batch, and then the kept batch once more. A second push in a row
     * from the same batch shows that the consumer has moved there.
     */
    boolean isAside(List<StoredBatch> batches, long messages) {
        StoredBatch batch = batches.getFirst();
        return knowsAsides
                && batches.size() == 1
                && batch.baseOffset() < kept
                && batch.baseOffset() != lastAside
                && messages * FRACTION <= batch.lastOffset() - batch.baseOffset() + 1;
    }

    /** Returns the payload of an aside. Takes over a reference of the batch. */
    List<Payload> aside(StoredBatch batch, long from, long to) {
        lastAside = batch.baseOffset();
        Payload excerpt =
                batch.payload().size() > SMALL_BATCH_BYTES ? excerpt(batch, from, to) : null;
        return List.of(excerpt == null ? batch.payload() : excerpt);
    }

    /**
     * Returns the payload for a consumer that keeps no batch, without the batches above its limit.
     * Takes over a reference of each batch.
     *
     * @param pendingBytes the bytes that wait for the consumer's socket
     */
    static List<Payload> alone(
            List<StoredBatch> batches, long from, long to, long largestBytes, long pendingBytes) {
        long room = Math.max(SMALL_BATCH_BYTES, PENDING_EXCERPT_BYTES - pendingBytes);
        List<Payload> payload = new ArrayList<>(batches.size());
        for (StoredBatch batch : batches) {
            if (batch.payload().size() > largestBytes) {
                batch.payload().release();
                continue;
            }
            long records = batch.lastOffset() - batch.baseOffset() + 1;
            long wanted = Math.min(to, batch.lastOffset() + 1) - Math.max(from, batch.baseOffset());
            long bytes = batch.payload().size();
            boolean pays =
                    wanted < records
                            && bytes > SMALL_BATCH_BYTES
                            && bytes * wanted / records <= room;
            Payload excerpt = pays ? excerpt(batch, from, to, room) : null;
            payload.add(excerpt == null ? batch.payload() : excerpt);
        }
        return payload;
    }

    /** Releases the batch if it returns an excerpt. */
    private static @Nullable Payload excerpt(StoredBatch batch, long from, long to) {
        return excerpt(batch, from, to, Long.MAX_VALUE);
    }

    private static @Nullable Payload excerpt(
            StoredBatch batch, long from, long to, long mostBytes) {
        ByteBuffer bytes = BatchExcerpt.of(BatchView.of(batch.payload().bytes(), 0), from, to);
        if (bytes == null || bytes.remaining() > mostBytes) {
            return null;
        }
        batch.payload().release();
        return new HeapPayload(bytes);
    }

    boolean isKept(StoredBatch batch) {
        return batch.baseOffset() == kept;
    }

    /**
     * Returns the payload for messages between these offsets. Takes over a reference of each batch.
     */
    List<Payload> next(List<StoredBatch> batches, long from, long to) {
        long takenByOthers = from - lastEnd;
        lastEnd = to;
        lastAside = -1;
        List<Payload> payload = new ArrayList<>(batches.size());
        for (StoredBatch batch : batches) {
            if (isKept(batch)) {
                batch.payload().release();
                continue;
            }
            Payload excerpt =
                    isShared(batch, to - from, takenByOthers) ? excerpt(batch, from, to) : null;
            payload.add(excerpt == null ? batch.payload() : excerpt);
            kept = excerpt == null ? batch.baseOffset() : -1;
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
