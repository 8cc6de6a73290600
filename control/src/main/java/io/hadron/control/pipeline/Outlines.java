package io.hadron.control.pipeline;

import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads stored records for people to look at. Of a large one it reads only the start of each field.
 * Shard thread only.
 */
final class Outlines {
    /** The bytes that are kept of a key, and of all headers together. */
    private static final int FIELD_BYTES = 64 << 10;

    /** Holds the batch's header, and the numbers that precede a field. */
    private static final int HEAD_BYTES = 128;

    /**
     * A record, or its start.
     *
     * @param record a batch of one record
     * @param valueBytes the size of the whole value; -1 = it is null
     * @param cut the record has only the start of the value
     */
    record Outline(ByteBuffer record, long valueBytes, boolean cut) {}

    private final PayloadCache payloads;
    private final List<PayloadRef> blobs;
    private final int mostValueBytes;
    private final Consumer<List<Outline>> then;
    private final List<Outline> found = new ArrayList<>();

    private Outlines(
            PayloadCache payloads,
            List<PayloadRef> blobs,
            int mostValueBytes,
            Consumer<List<Outline>> then) {
        this.payloads = payloads;
        this.blobs = blobs;
        this.mostValueBytes = mostValueBytes;
        this.then = then;
    }

    /**
     * Reads committed blobs. Small ones come whole.
     *
     * @param then gets one outline for each blob, or none if one cannot be read
     */
    static void load(
            PayloadCache payloads,
            List<PayloadRef> blobs,
            int mostValueBytes,
            Consumer<List<Outline>> then) {
        new Outlines(payloads, blobs, mostValueBytes, then).next();
    }

    /** Returns about the bytes that are read for the outline of a blob. */
    static int bytes(PayloadRef blob) {
        return Math.min(blob.size(), PipelineLimits.SMALL_BYTES);
    }

    private void next() {
        List<PayloadRef> left = blobs.subList(found.size(), blobs.size());
        if (left.isEmpty()) {
            then.accept(found);
        } else if (left.getFirst().isLarge()) {
            readKey(left.getFirst());
        } else {
            read(
                    left.stream().takeWhile(blob -> !blob.isLarge()).toList(),
                    records -> {
                        records.forEach(each ->
                                found.add(
                                        new Outline(each, Events.record(each).valueSize(), false)));
                        next();
                    });
        }
    }

    private void readKey(PayloadRef blob) {
        read(
                blob,
                0,
                FIELD_BYTES,
                head -> {
                    long base = head.getLong(RecordBatchLayout.BASE_TIMESTAMP);
                    long timestamp = Math.max(0, base + timeDelta(head));
                    int size = seekKey(head);
                    int end = head.position() + Math.max(0, size);
                    readValue(blob, end, timestamp, take(head, size));
                });
    }

    /** Moves the start of a stored record to its key, and returns the key's size; -1 = none. */
    static int seekKey(ByteBuffer head) {
        long _ = timeDelta(head);
        long _ = number(head); // offset
        return (int) number(head);
    }

    private static long timeDelta(ByteBuffer head) {
        long _ = number(head.position(RecordBatchLayout.RECORDS)); // length
        byte _ = head.get(); // attributes
        return number(head);
    }

    private void readValue(PayloadRef blob, int at, long timestamp, byte @Nullable [] key) {
        read(
                blob,
                at,
                mostValueBytes,
                start -> {
                    int size = (int) number(start);
                    int end = at + start.position() + Math.max(0, size);
                    byte[] value = take(start, Math.min(size, mostValueBytes));
                    read(
                            blob,
                            end,
                            FIELD_BYTES,
                            tail -> {
                                ByteBuffer record =
                                        BatchBuilder.single(timestamp, key, value, headers(tail));
                                found.add(new Outline(record, size, size > mostValueBytes));
                                next();
                            });
                });
    }

    /** Returns the headers that lie wholly within the bytes. */
    private static List<RecordHeader> headers(ByteBuffer bytes) {
        List<RecordHeader> headers = new ArrayList<>();
        for (long left = number(bytes); left > 0; left--) {
            byte[] name = take(bytes, (int) number(bytes));
            int size = (int) number(bytes);
            if (name == null || size > bytes.remaining()) {
                break;
            }
            headers.add(
                    new RecordHeader(new String(name, StandardCharsets.UTF_8), take(bytes, size)));
        }
        return headers;
    }

    /** Reads a varint. One that is cut off reads as a size that nothing has. */
    private static long number(ByteBuffer bytes) {
        long zigZag = 0;
        for (int shift = 0; bytes.hasRemaining(); shift += 7) {
            byte next = bytes.get();
            zigZag |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return (zigZag >>> 1) ^ -(zigZag & 1);
            }
        }
        return Integer.MAX_VALUE;
    }

    private static byte @Nullable [] take(ByteBuffer bytes, int size) {
        if (size < 0) {
            return null;
        }
        byte[] start = new byte[Math.min(size, bytes.remaining())];
        bytes.get(start);
        return start;
    }

    private void read(PayloadRef blob, int from, int fieldBytes, Consumer<ByteBuffer> receiver) {
        PayloadRef range = blob.range(from, Math.min(HEAD_BYTES + fieldBytes, blob.size() - from));
        read(List.of(range), bytes -> receiver.accept(bytes.getFirst()));
    }

    private void read(List<PayloadRef> wanted, Consumer<List<ByteBuffer>> receiver) {
        payloads.load(
                wanted,
                loaded -> {
                    if (loaded.failure() == null) {
                        receiver.accept(loaded.payloads());
                    } else {
                        then.accept(List.of());
                    }
                });
    }
}
