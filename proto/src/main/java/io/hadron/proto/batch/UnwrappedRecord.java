package io.hadron.proto.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A record with a {@link StructuredEvent}, as it would be in the binary mode. It is valid as long
 * as the stored record.
 */
public final class UnwrappedRecord extends RecordView {
    private final RecordView stored;
    private final StructuredEvent event;
    private @Nullable List<RecordHeader> headers;
    private @Nullable ByteBuffer joined;

    private UnwrappedRecord(RecordView stored, StructuredEvent event) {
        this.stored = stored;
        this.event = event;
        moveTo(stored.memory(), stored.offset(), stored.timestamp(), stored.producerTimestamp());
        ByteBuffer key = event.key(stored.key());
        int keyBytes = key == null ? -1 : key.remaining();
        setFields(0, keyBytes, Math.max(0, keyBytes), event.dataSize());
    }

    /** Returns the record itself, unless it holds a structured CloudEvent. */
    public static RecordView of(RecordView record) {
        StructuredEvent event =
                StructuredEvent.isAnnouncedBy(record.header(StructuredEvent.CONTENT_TYPE))
                        ? StructuredEvent.of(record.value(), record.headers())
                        : null;
        return event == null ? record : new UnwrappedRecord(record, event);
    }

    /**
     * As {@link #of(RecordView)}, for readers that must agree with older nodes.
     *
     * @param despiteTypeHeader false keeps a record with the header {@code ce_type} as it is, as
     *     below feature level 20
     */
    public static RecordView of(RecordView record, boolean despiteTypeHeader) {
        return despiteTypeHeader || record.header(ReservedHeaders.TYPE) == null
                ? of(record)
                : record;
    }

    /**
     * Returns {@link BatchBuilder#singleRecordBound}. Unlike {@link #headers}, it never decodes the
     * data.
     */
    public long sizeBound() {
        return BatchBuilder.singleRecordBound(
                Math.max(0, keySize()), Math.max(0, valueSize()), event.headers());
    }

    @Override
    public ByteBuffer memory() {
        if (joined == null) {
            ByteBuffer key = key();
            ByteBuffer value = value();
            joined = ByteBuffer.allocate(valueAt() + Math.max(0, valueSize()));
            if (key != null) {
                joined.put(key);
            }
            if (value != null) {
                joined.put(value);
            }
            joined.flip();
        }
        return joined;
    }

    @Override
    public @Nullable ByteBuffer key() {
        return event.key(stored.key());
    }

    @Override
    public byte @Nullable [] copyKey() {
        return copyOf(key());
    }

    @Override
    public @Nullable ByteBuffer value() {
        return event.data();
    }

    @Override
    public byte @Nullable [] copyValue() {
        return copyOf(value());
    }

    private static byte @Nullable [] copyOf(@Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return null;
        }
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        return copy;
    }

    @Override
    public List<RecordHeader> headers() {
        if (headers == null) {
            headers = sealedAgain(new ArrayList<>(event.headers()));
        }
        return headers;
    }

    /** Checksums bind the work id and the count of redrives to the stored bytes. */
    private List<RecordHeader> sealedAgain(List<RecordHeader> all) {
        ByteBuffer sum = stored.header(ReservedHeaders.REDRIVEN_SUM);
        if (sum != null && sum.equals(ByteBuffer.wrap(redriveSum(stored)))) {
            all.replaceAll(header ->
                    header.key().equals(ReservedHeaders.REDRIVEN_SUM)
                            ? new RecordHeader(header.key(), redriveSum(this))
                            : header);
        }
        UUID work = WorkIds.read(stored);
        if (work != null) {
            WorkIds.stamp(work, producerTimestamp(), key(), value(), all);
        }
        return all;
    }

    private static byte[] redriveSum(RecordView record) {
        return RedriveAddress.checksum(record.key(), record.value())
                .getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public @Nullable ByteBuffer header(String name) {
        return name.equals(WorkIds.HEADER) || name.equals(ReservedHeaders.REDRIVEN_SUM)
                ? StructuredEvent.first(headers(), name)
                : event.header(name);
    }
}
