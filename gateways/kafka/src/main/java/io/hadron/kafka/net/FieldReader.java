package io.hadron.kafka.net;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Feeds a frame to the library's parsers, and limits what they allocate. Only records point into
 * the frame afterwards.
 */
final class FieldReader extends ByteBufferAccessor {
    static final int MAX_FIELDS = 1_000_000;

    /** An estimate of the heap that a field and its share of the answer take. */
    private static final int FIELD_BYTES = 48;

    /** The library's sets need quadratic time for equal keys, and the event loop would stand. */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int FIELDS_PER_CLOCK = 1 << 13;

    private final long heapLimit;
    private final IdentityHashMap<BaseRecords, Integer> starts = new IdentityHashMap<>(1);
    private int fields;
    private long heapBytes;
    private long sinceNanos;

    FieldReader(ByteBuffer frame, long heapLimit) {
        super(frame);
        this.heapLimit = heapLimit;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Returns the position of the records in the frame. */
    int startOf(BaseRecords records) {
        return Objects.requireNonNull(starts.get(records), "the records of another request");
    }

    private void count() {
        if (++fields > MAX_FIELDS) {
            throw new RefusedFrame("a request has more than " + MAX_FIELDS + " fields");
        }
        charge(FIELD_BYTES);
        if (fields == FIELDS_PER_CLOCK) {
            sinceNanos = System.nanoTime();
        } else if (fields % FIELDS_PER_CLOCK == 0 && System.nanoTime() - sinceNanos > MAX_NANOS) {
            throw new RefusedFrame(
                    "a request with over " + fields + " fields takes too long to parse");
        }
    }

    private void charge(long bytes) {
        heapBytes += bytes;
        if (heapBytes > heapLimit) {
            throw new RefusedFrame("the fields of a request need more than a quarter of the heap");
        }
    }

    /** The parsers hold the length of an array against this number before they allocate it. */
    @Override
    public int remaining() {
        return Math.min(super.remaining(), MAX_FIELDS - fields);
    }

    @Override
    public byte readByte() {
        count();
        return super.readByte();
    }

    @Override
    public short readShort() {
        count();
        return super.readShort();
    }

    @Override
    public int readInt() {
        count();
        return super.readInt();
    }

    @Override
    public long readLong() {
        count();
        return super.readLong();
    }

    @Override
    public int readUnsignedVarint() {
        count();
        return super.readUnsignedVarint();
    }

    @Override
    public byte[] readArray(int length) {
        charge(Math.min(length, super.remaining()));
        return super.readArray(length);
    }

    /**
     * Each invalid byte grows to three. A stored name that fits no answer would break all lists.
     */
    @Override
    public String readString(int length) {
        String text = super.readString(length);
        if (length > Short.MAX_VALUE / 3 && text.getBytes(StandardCharsets.UTF_8).length > length) {
            throw new RefusedFrame("a text of " + length + " bytes is not UTF-8");
        }
        return text;
    }

    @Override
    public ByteBuffer readByteBuffer(int length) {
        return ByteBuffer.wrap(readArray(length));
    }

    @Override
    public MemoryRecords readRecords(int length) {
        charge(4 * FIELD_BYTES);
        int start = buffer().position();
        MemoryRecords records = MemoryRecords.readableRecords(super.readByteBuffer(length));
        starts.put(records, start);
        return records;
    }
}
