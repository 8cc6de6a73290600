package io.hadron.proto.batch;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells where batches of a dense log come from. A spaced log has these facts in its term starts and
 * {@linkplain Landmark landmarks}. A dense log has no offset for them, so they travel beside the
 * batches.
 *
 * @param cleanEnd see {@link Continuity#cleanEnd}; counts only with the batch at offset 0
 * @param origins those of the batches. Offsets before the first run continue the log's last origin
 * @param start the source's first offset. A copy takes it with the batch at offset 0, and never
 *     raises it
 */
public record Lineage(long cleanEnd, Origins origins, long start) {

    private static final byte FORMAT = 1;
    private static final int HEAD_BYTES = 1 + 2 * Long.BYTES;

    public Lineage {
        if (cleanEnd < 0 || start < 0) {
            throw new IllegalArgumentException("an offset of a lineage is negative");
        }
    }

    /** A lineage that hides no record. */
    public Lineage(long cleanEnd, Origins origins) {
        this(cleanEnd, origins, 0);
    }

    /** Returns the lineage of one of the batches. A landmark names its origin itself. */
    public Lineage of(BatchView batch) {
        Origins.Run run = OriginHeader.read(batch);
        return run == null ? this : new Lineage(cleanEnd, new Origins(List.of(run)), start);
    }

    /** Returns {format int8, cleanEnd int64, start int64, origins}, or no bytes for null. */
    public static byte[] encode(@Nullable Lineage lineage) {
        if (lineage == null) {
            return new byte[0];
        }
        byte[] runs = lineage.origins.encode();
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + runs.length);
        return out.put(FORMAT).putLong(lineage.cleanEnd).putLong(lineage.start).put(runs).array();
    }

    /**
     * Returns null for no bytes.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static @Nullable Lineage decode(byte[] bytes) {
        return bytes.length == 0 ? null : read(ByteBuffer.wrap(bytes));
    }

    /** Returns a control batch that precedes entries between replicas. No log stores it. */
    public ByteBuffer toBatch() {
        return ControlBatch.of(ControlBatch.LINEAGE, encode(this), 0);
    }

    /**
     * Reads the result of {@link #toBatch}. Returns null for other batches.
     *
     * @throws IllegalArgumentException if the value is malformed
     */
    public static @Nullable Lineage fromBatch(BatchView batch) {
        ByteBuffer value = ControlBatch.valueOf(batch, ControlBatch.LINEAGE);
        return value == null ? null : read(value);
    }

    private static Lineage read(ByteBuffer in) {
        if (in.remaining() < HEAD_BYTES || in.get() != FORMAT) {
            throw new IllegalArgumentException("a lineage has an unknown format");
        }
        long cleanEnd = in.getLong();
        long start = in.getLong();
        return new Lineage(cleanEnd, Origins.decode(in), start);
    }
}
