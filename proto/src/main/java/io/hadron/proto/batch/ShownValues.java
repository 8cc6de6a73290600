package io.hadron.proto.batch;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The room for the records of a pipeline's instance that an operator is shown. The node fills it
 * with the records that it keeps, and the client adds those from streams.
 */
public final class ShownValues {
    /** The bytes of all records together. */
    public static final int ALL_BYTES = 4 << 20;

    /** Tells why a record is left out. */
    public static final String NO_ROOM = "the values of an instance are shown only up to 4 MiB";

    /** A longer value is cut. */
    public static final int VALUE_BYTES = 1 << 20;

    private static final int LONGEST_CHARACTER = 4;

    private long left;

    /** Creates the room that is left after these bytes. */
    public ShownValues(long usedBytes) {
        left = ALL_BYTES - usedBytes;
    }

    /** Tells whether a record was refused for lack of room. */
    public boolean isFull() {
        return left < 0;
    }

    /** Returns a batch with the record, its value cut after 1 MiB; null = there is no room. */
    public @Nullable ByteBuffer take(
            long timestamp,
            byte @Nullable [] key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers) {
        byte[] shown = value == null ? null : cut(value.slice());
        left -=
                BatchBuilder.singleRecordBound(
                        key == null ? 0 : key.length, shown == null ? 0 : shown.length, headers);
        return isFull() ? null : BatchBuilder.single(Math.max(0, timestamp), key, shown, headers);
    }

    /** Cuts between the characters of UTF-8, so that text stays text. */
    private static byte[] cut(ByteBuffer value) {
        int end = Math.min(value.limit(), VALUE_BYTES);
        while (end < value.limit()
                && end > VALUE_BYTES - LONGEST_CHARACTER
                && (value.get(end) & 0xC0) == 0x80) {
            end--;
        }
        byte[] bytes = new byte[end];
        value.get(bytes);
        return bytes;
    }
}
