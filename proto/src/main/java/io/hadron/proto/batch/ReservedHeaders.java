package io.hadron.proto.batch;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The record headers that brokers read. */
public final class ReservedHeaders {
    /** The id by which an OutTable stream recognizes a record. It is the id of a CloudEvent. */
    public static final String ID = "ce_id";

    /**
     * The time before which no consumer group gets the record, as decimal milliseconds since 1970.
     */
    public static final String DELIVER_AT = "hadron-deliver-at";

    /**
     * On an output of a pipeline: {@code namespace/pipeline/partition/offset} of the instance that
     * has made it.
     */
    public static final String INSTANCE = "ce_hadroninstance";

    /** The decimal number of pipelines that a record and its ancestors have passed. */
    public static final String HOPS = "hadron-hops";

    /** The type of a CloudEvent, which triggers match. */
    public static final String TYPE = "ce_type";

    /**
     * On a record that was sent back: {@code namespace/stream/partition/offset} of its dead letter.
     */
    public static final String REDRIVEN_FROM = "hadron-redriven-from";

    /** On a record that was sent back: how often that has happened, as a decimal number. */
    public static final String REDRIVES = "hadron-redrives";

    /** On a record that was sent back: the record id of its first original. */
    public static final String ORIGINAL_ID = "hadron-original-id";

    /**
     * The checksum that voids the two headers above in any other record that they are copied to.
     */
    public static final String REDRIVEN_SUM = "hadron-redriven-sum";

    /** On a dead letter whose original fits its stream only when it is compressed. */
    public static final String LETTER_COMPRESSED = "hadron-dl-compressed";

    private ReservedHeaders() {}

    /**
     * Parses decimal digits. Returns -1 if the value is anything else, or not below {@link
     * Long#MAX_VALUE}.
     */
    public static long number(@Nullable ByteBuffer value) {
        if (value == null || !value.hasRemaining()) {
            return -1;
        }
        long number = 0;
        for (int at = value.position(); at < value.limit(); at++) {
            int digit = value.get(at) - '0';
            if (digit < 0 || digit > 9 || number > Long.MAX_VALUE / 10) {
                return -1;
            }
            number = number * 10 + digit;
            if (number < 0) {
                return -1;
            }
        }
        return number == Long.MAX_VALUE ? -1 : number;
    }
}
