package io.hadron.proto.batch;

/**
 * The positions of the fields of a record batch, in bytes from the start of the batch. All integers
 * are big-endian.
 *
 * <p>The CRC-32C covers all bytes from {@link #ATTRIBUTES} to the end of the batch. Base offset and
 * leader epoch are outside this range, so a broker can set them in place.
 */
public final class RecordBatchLayout {
    /** int64: offset of the first record. */
    public static final int BASE_OFFSET = 0;

    /** int32: the number of bytes after this field. */
    public static final int LENGTH = 8;

    /** int32: the low 31 bits of the term, or -1 for none. See {@link BatchView#setLeaderEpoch}. */
    public static final int LEADER_EPOCH = 12;

    /** int8: always {@link #CURRENT_MAGIC}. */
    public static final int MAGIC = 16;

    /** uint32: CRC-32C of all bytes from {@link #ATTRIBUTES} on. */
    public static final int CRC = 17;

    /** int16: see the {@code *_MASK} and {@code *_FLAG} constants. */
    public static final int ATTRIBUTES = 21;

    /** int32: the offset of the last record minus the base offset. */
    public static final int LAST_OFFSET_DELTA = 23;

    /** int64: milliseconds since 1970. The timestamps of the records are stored relative to it. */
    public static final int BASE_TIMESTAMP = 27;

    /** int64: the highest timestamp of any record. */
    public static final int MAX_TIMESTAMP = 35;

    /** int64: -1 for none. */
    public static final int PRODUCER_ID = 43;

    /** int16: -1 for none. */
    public static final int PRODUCER_EPOCH = 51;

    /** int32: sequence of the first record, -1 for none. Wraps from 2^31 - 1 to 0. */
    public static final int BASE_SEQUENCE = 53;

    /** int32: the number of records. */
    public static final int RECORD_COUNT = 57;

    /**
     * The records, as they are or as one compressed stream. A record consists of its length, an
     * attribute byte (0), timestamp delta, offset delta, key, value, the number of headers, and
     * each header's UTF-8 key and value. Every key and value follows its length, where -1 means
     * null. These numbers are zig-zag varints.
     */
    public static final int RECORDS = 61;

    /** Size of the batch header in bytes. */
    public static final int HEADER_SIZE = RECORDS;

    /**
     * Size of base offset and length field, which the value of the length field does not include.
     */
    public static final int LOG_OVERHEAD = 12;

    /** The only supported version of the format. */
    public static final byte CURRENT_MAGIC = 2;

    /** Size of the smallest possible record: seven fields of one byte each. */
    public static final int MIN_RECORD_SIZE = 7;

    public static final int COMPRESSION_MASK = 0x07;

    /** If set, the broker has assigned the timestamps, and all of them equal the max timestamp. */
    public static final int LOG_APPEND_TIME_FLAG = 0x08;

    public static final int TRANSACTIONAL_FLAG = 0x10;
    public static final int CONTROL_FLAG = 0x20;

    /**
     * Some records have the header {@link ReservedHeaders#DELIVER_AT}, {@link
     * RedriveAddress#HEADER} or {@link CallHeader#NAME}. Without this flag, brokers look for none.
     */
    public static final int DELAYS_FLAG = 0x80;

    public static final int KNOWN_ATTRIBUTES =
            COMPRESSION_MASK
                    | LOG_APPEND_TIME_FLAG
                    | TRANSACTIONAL_FLAG
                    | CONTROL_FLAG
                    | DELAYS_FLAG;

    public static final long NO_PRODUCER_ID = -1;
    public static final short NO_PRODUCER_EPOCH = -1;
    public static final int NO_SEQUENCE = -1;
    public static final int NO_LEADER_EPOCH = -1;
    public static final long NO_TIMESTAMP = -1;

    private RecordBatchLayout() {}

    /**
     * Returns the leader epoch of a term. Terms have 64 bits, but a batch has room for only the low
     * 31. Storage keys, frames and state contain the full term; the leader epoch only serves as a
     * cross-check.
     */
    public static int leaderEpochOf(long term) {
        return (int) (term & Integer.MAX_VALUE);
    }
}
