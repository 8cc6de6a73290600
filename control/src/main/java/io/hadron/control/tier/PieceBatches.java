package io.hadron.control.tier;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.Sha256;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.tier.Checksum;
import io.hadron.core.tier.Extent;
import io.hadron.core.tier.Piece;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.BatchView;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Looks at the batches of one piece. Only {@link #problem} accepts unchecked bytes. */
final class PieceBatches {
    private PieceBatches() {}

    static Checksum checksum(ByteBuffer bytes) {
        MessageDigest digest = Sha256.create();
        digest.update(bytes.duplicate());
        return Checksum.read(ByteBuffer.wrap(digest.digest()));
    }

    static Extent extent(BatchView batch) {
        int records = batch.isControl() ? 0 : batch.recordCount();
        return new Extent(
                batch.baseOffset(),
                batch.nextOffset(),
                batch.sizeBytes(),
                records,
                records > 0 ? batch.maxTimestamp() : Extent.NO_TIME,
                records > 0 ? Extent.NO_TIME : batch.maxTimestamp(),
                batch.hasDelays());
    }

    /**
     * Returns what is wrong with the file, or null if the piece lies at this index of the bytes.
     */
    static @Nullable String problem(Piece piece, ByteBuffer download, int at) {
        if (download.limit() - at < piece.size()) {
            return Downloads.CUT;
        }
        ByteBuffer bytes = download.slice(at, piece.size());
        if (!checksum(bytes).equals(piece.checksum())) {
            return "has a piece that fails its checksum";
        }
        try {
            return from(bytes, Long.MIN_VALUE).equals(piece.extent())
                    ? null
                    : "has a piece that differs from its catalog";
        } catch (BatchFormatException | IllegalArgumentException e) {
            return "has a malformed piece: " + e.getMessage();
        }
    }

    /** Sums up the batch with this offset, and those after it. */
    static Extent from(ByteBuffer bytes, long offset) {
        BatchView batch = seek(bytes, offset);
        Extent sum = extent(batch);
        while (advance(batch, bytes)) {
            sum = sum.plus(extent(batch));
        }
        return sum;
    }

    /**
     * Copies the batches that a local read would return. A reader that keeps them then holds no
     * memory of the cache.
     */
    static List<StoredBatch> read(
            Payload piece, long offset, long end, int maxBytes, BufferPool buffers) {
        ByteBuffer bytes = piece.bytes();
        BatchView batch = seek(bytes, offset);
        int start = batch.position();
        int size = 0;
        while (batch.nextOffset() <= end && (size == 0 || size + batch.sizeBytes() <= maxBytes)) {
            size += batch.sizeBytes();
            if (!advance(batch, bytes)) {
                break;
            }
        }
        if (size == 0) {
            return List.of();
        }
        Payload copy = buffers.allocate(size);
        copy.bytes().put(0, bytes, start, size);
        List<StoredBatch> batches = share(copy);
        copy.release();
        return batches;
    }

    /** Returns all batches, each with a new reference. */
    static List<StoredBatch> share(Payload all) {
        List<StoredBatch> batches = new ArrayList<>();
        ByteBuffer bytes = all.bytes();
        BatchView batch = BatchView.of(bytes, 0);
        do {
            batches.add(
                    new StoredBatch(
                            batch.baseOffset(),
                            batch.lastOffset(),
                            batch.isControl(),
                            batch.maxTimestamp(),
                            all.slice(batch.position(), batch.sizeBytes()).retain()));
        } while (advance(batch, bytes));
        return batches;
    }

    /**
     * Returns the first offset from {@code from} on with this time or later, or the piece's end.
     */
    static long offsetForTime(ByteBuffer bytes, long from, long timeMs) {
        BatchView batch = seek(bytes, from);
        do {
            long found = TimeInBatch.find(batch, Math.max(from, batch.baseOffset()), timeMs);
            if (found < batch.nextOffset()) {
                return found;
            }
        } while (advance(batch, bytes));
        return batch.nextOffset();
    }

    /** Moves to the next batch; returns false at the last one. */
    static boolean advance(BatchView batch, ByteBuffer bytes) {
        int next = batch.position() + batch.sizeBytes();
        if (next < bytes.limit()) {
            batch.wrap(bytes, next);
        }
        return next < bytes.limit();
    }

    private static BatchView seek(ByteBuffer bytes, long offset) {
        BatchView batch = BatchView.of(bytes, 0);
        while (batch.lastOffset() < offset) {
            batch.wrap(bytes, batch.position() + batch.sizeBytes());
        }
        return batch;
    }
}
