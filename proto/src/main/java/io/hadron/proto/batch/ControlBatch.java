package io.hadron.proto.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Control batches, which leaders write for their own use. Each but a gap takes one offset, and
 * consumers never see it.
 *
 * <p>A control batch has one record with the key {version int16, type int16}, as in Kafka. Hadron
 * uses types from 100 on. Kafka's clients skip unknown types.
 */
public final class ControlBatch {
    /** The type of the first batch of a term. Its value is the full term as an int64. */
    public static final short TERM_START = 100;

    /** The type of a marker: it keeps or drops batches of transactions. */
    public static final short MARKER = 101;

    /** The type of the entries of a transaction controller. */
    public static final short DECISIONS = 102;

    /** The type of a {@link GapBatch}. A reader also gets a gap in place of a hidden batch. */
    public static final short GAP = 103;

    /** The type of the marker that ends the open batches of one of Kafka's producers. */
    public static final short KAFKA_MARKER = 104;

    /** The type of a transaction controller's rows for Kafka's transactional ids. */
    public static final short KAFKA_ROWS = 105;

    /** The type of the first offset for Kafka's consumers. Its value is the offset as an int64. */
    public static final short KAFKA_START = 106;

    /** The type of a source's term start in a copy; see {@link Landmark}. */
    public static final short COPIED_START = 107;

    /** The type of the first of the offsets that a source had deleted before they were copied. */
    public static final short LOST = 108;

    /** The type of a {@link Lineage} in a message between replicas. It takes no offset. */
    public static final short LINEAGE = 109;

    private static final short VERSION = 0;
    private static final int KEY_BYTES = 4;

    private ControlBatch() {}

    /**
     * Creates a term-start batch in a new buffer, with the leader epoch set. The caller sets the
     * base offset.
     */
    public static ByteBuffer termStart(long term, long timestamp) {
        return termStart(term, timestamp, Origins.Run.NONE);
    }

    /** As above, for a term with an origin. */
    public static ByteBuffer termStart(long term, long timestamp, Origins.Run origin) {
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(term).array();
        ByteBuffer batch = of(TERM_START, value, timestamp, OriginHeader.of(origin, true));
        BatchView.setLeaderEpoch(batch, 0, RecordBatchLayout.leaderEpochOf(term));
        return batch;
    }

    /** Returns the full term if the batch is a term start, otherwise an empty result. */
    public static OptionalLong readTermStart(BatchView batch) {
        ByteBuffer value = valueOf(batch, TERM_START);
        if (value == null) {
            return OptionalLong.empty();
        }
        if (value.remaining() != Long.BYTES) {
            throw new BatchFormatException(
                    BatchProblem.RECORD_CORRUPT, "the term is missing in a term-start batch");
        }
        return OptionalLong.of(value.getLong());
    }

    /** Returns the type of a control batch, or -1 for any other batch. */
    public static short typeOf(BatchView batch) {
        if (!hasOneControlRecord(batch)) {
            return -1;
        }
        return readType(open(batch));
    }

    private static boolean hasOneControlRecord(BatchView batch) {
        return batch.isControl()
                && batch.compression() == Compression.NONE
                && batch.recordCount() == 1;
    }

    private static short readType(RecordInput input) {
        return input.readVarint() == KEY_BYTES && readShort(input) == VERSION
                ? readShort(input)
                : -1;
    }

    /** Returns the value of a control batch, or null if the batch has another type. */
    public static @Nullable ByteBuffer valueOf(BatchView batch, short type) {
        if (!hasOneControlRecord(batch)) {
            return null;
        }
        RecordInput input = open(batch);
        if (readType(input) != type) {
            return null;
        }
        int size = input.readVarint();
        if (size < 0 || size > batch.sizeBytes()) {
            throw new BatchFormatException(
                    BatchProblem.RECORD_CORRUPT,
                    "a control batch has a value of " + size + " bytes");
        }
        byte[] value = new byte[size];
        for (int i = 0; i < size; i++) {
            value[i] = input.readByte();
        }
        return ByteBuffer.wrap(value);
    }

    /** Creates a control batch in a new buffer. The caller sets the base offset. */
    public static ByteBuffer of(short type, byte[] value, long timestamp) {
        return of(type, value, timestamp, List.of());
    }

    /** As above, with record headers. A version that does not know a header ignores it. */
    public static ByteBuffer of(
            short type, byte[] value, long timestamp, List<RecordHeader> headers) {
        byte[] key = ByteBuffer.allocate(KEY_BYTES).putShort(VERSION).putShort(type).array();
        return BatchBuilder.single(timestamp, key, value, headers, RecordBatchLayout.CONTROL_FLAG);
    }

    /** Returns the value of a control batch's header as a slice of the batch, or null. */
    public static @Nullable ByteBuffer headerOf(BatchView batch, String name) {
        if (!hasOneControlRecord(batch)) {
            return null;
        }
        RecordInput input = open(batch);
        input.skip(Math.max(0, input.readVarint()));
        input.skip(Math.max(0, input.readVarint()));
        ByteBuffer wanted = ByteBuffer.wrap(name.getBytes(StandardCharsets.UTF_8));
        for (int left = input.readVarint(); left > 0; left--) {
            ByteBuffer key = readField(batch, input);
            ByteBuffer value = readField(batch, input);
            if (key.equals(wanted)) {
                return value;
            }
        }
        return null;
    }

    private static ByteBuffer readField(BatchView batch, RecordInput input) {
        int size = Math.max(0, input.readVarint());
        input.skip(size);
        return batch.buffer().slice((int) input.position() - size, size);
    }

    /** Returns an input positioned at the key of the first record. */
    private static RecordInput open(BatchView batch) {
        RecordInput input = new RecordInput();
        input.open(batch.buffer(), batch.recordsStart(), batch.end());
        input.readVarint();
        input.readByte();
        input.readVarlong();
        input.readVarint();
        return input;
    }

    private static short readShort(RecordInput input) {
        return (short) ((input.readByte() << 8) | (input.readByte() & 0xff));
    }
}
