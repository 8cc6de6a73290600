package io.hadron.operations.data;

import io.hadron.client.Message;
import io.hadron.operations.decode.SchemaNote;
import io.hadron.operations.decode.SchemaNotes;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A record, or its beginning, that does not keep its whole batch in memory. */
public final class RecordCopy implements Message, SchemaNotes {
    public static final int WHOLE = Integer.MAX_VALUE;

    private static final int OBJECT_BYTES = 128;

    private final String stream;
    private final int partition;
    private final long offset;
    private long term;
    private long originId;
    private int redrives;
    private @Nullable String originalId;
    private @Nullable String workId;
    private @Nullable String addressee;
    private long timestamp;
    private byte @Nullable [] key;
    private byte @Nullable [] value;
    private List<RecordHeader> headers = List.of();
    private @Nullable SchemaNote keySchema;
    private @Nullable SchemaNote valueSchema;
    private int valueBytes = -1;
    private boolean cut = true;
    private boolean tooLarge = true;

    private RecordCopy(String stream, int partition, long offset) {
        this.stream = stream;
        this.partition = partition;
        this.offset = offset;
    }

    /** Copies at most this many bytes of the key, of the value, and of each header's value. */
    public static RecordCopy of(Message message, int previewBytes) {
        RecordCopy copy = new RecordCopy(message.stream(), message.partition(), message.offset());
        copy.term = message.term();
        copy.originId = message.originId();
        copy.redrives = message.redrives();
        copy.originalId = copy.redrives > 0 ? message.originalId() : null;
        copy.workId = message.workId();
        copy.addressee = message.addressee();
        copy.timestamp = message.timestamp();
        copy.key = Utf8.head(message.keyBuffer(), previewBytes);
        copy.value = Utf8.head(message.valueBuffer(), previewBytes);
        copy.headers =
                message.headers().stream().map(header -> head(header, previewBytes)).toList();
        copy.keySchema = SchemaNotes.ofKey(message);
        copy.valueSchema = SchemaNotes.ofValue(message);
        copy.valueBytes = size(message.valueBuffer());
        copy.cut = contentBytes(copy, WHOLE) < contentBytes(message, WHOLE);
        copy.tooLarge = false;
        return copy;
    }

    /** Stands for a record that is too large to be read. */
    public static RecordCopy tooLarge(String stream, int partition, long offset) {
        return new RecordCopy(stream, partition, offset);
    }

    private static RecordHeader head(RecordHeader header, int most) {
        byte[] value = header.value();
        return value == null || value.length <= most
                ? header
                : new RecordHeader(header.key(), Utf8.head(ByteBuffer.wrap(value), most));
    }

    /** Returns the size of key, value and headers in a copy. */
    public static long contentBytes(Message message, int previewBytes) {
        long bytes =
                (long) Math.min(previewBytes, size(message.keyBuffer()))
                        + Math.min(previewBytes, size(message.valueBuffer()));
        for (RecordHeader header : message.headers()) {
            byte[] value = header.value();
            bytes +=
                    header.key().length()
                            + (value == null ? 0 : Math.min(previewBytes, value.length));
        }
        return bytes;
    }

    /** Returns the memory that a copy needs. */
    public static long heapBytes(Message message, int previewBytes) {
        return contentBytes(message, previewBytes) + OBJECT_BYTES * (1L + message.headers().size());
    }

    private static int size(@Nullable ByteBuffer bytes) {
        return bytes == null ? 0 : bytes.remaining();
    }

    public boolean isTooLarge() {
        return tooLarge;
    }

    public RecordPreview row(RecordJson records) {
        RecordRow row = records.row(this);
        // A record that was not read has no known origin.
        return new RecordPreview(
                tooLarge ? row.withoutId() : row,
                cut,
                cut ? valueBytes : null,
                tooLarge,
                keySchema,
                valueSchema);
    }

    @Override
    public @Nullable SchemaNote keySchema() {
        return keySchema;
    }

    @Override
    public @Nullable SchemaNote valueSchema() {
        return valueSchema;
    }

    @Override
    public String stream() {
        return stream;
    }

    @Override
    public int partition() {
        return partition;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public long originId() {
        return originId;
    }

    @Override
    public int redrives() {
        return redrives;
    }

    @Override
    public String originalId() {
        return originalId == null ? recordId() : originalId;
    }

    @Override
    public String workId() {
        return workId == null ? recordId() : workId;
    }

    @Override
    public @Nullable String addressee() {
        return addressee;
    }

    @Override
    public long timestamp() {
        return timestamp;
    }

    @Override
    public @Nullable ByteBuffer keyBuffer() {
        return key == null ? null : ByteBuffer.wrap(key);
    }

    @Override
    public @Nullable ByteBuffer valueBuffer() {
        return value == null ? null : ByteBuffer.wrap(value);
    }

    @Override
    public List<RecordHeader> headers() {
        return headers;
    }
}
