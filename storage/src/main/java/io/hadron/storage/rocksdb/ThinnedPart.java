package io.hadron.storage.rocksdb;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The true size of the part of a log in which batches were replaced. Replacements keep the
 * positions in the {@link Keys}, so positions overstate the size of this part.
 *
 * @param from the position of the low mark when the size was stored
 * @param to the position after the last replaced batch
 */
record ThinnedPart(long from, long to, long bytes) {
    static final int BYTES = 3 * Long.BYTES;

    /** Reads the rest of a log's row. Returns null if no batch of the log was replaced. */
    static @Nullable ThinnedPart read(ByteBuffer row) {
        return row.remaining() < BYTES
                ? null
                : new ThinnedPart(row.getLong(), row.getLong(), row.getLong());
    }

    ByteBuffer write(ByteBuffer row) {
        return row.putLong(from).putLong(to).putLong(bytes);
    }

    /** The size of the whole log. An estimate if the low mark has moved within this part. */
    long logBytes(long lowPosition, long endPosition) {
        if (lowPosition >= to) {
            return endPosition - lowPosition;
        }
        long left =
                lowPosition <= from
                        ? bytes
                        : (long) ((double) bytes * (to - lowPosition) / (to - from));
        return left + endPosition - to;
    }
}
