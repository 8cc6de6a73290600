package io.hadron.control.pipeline;

import io.hadron.control.shard.Sha256;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.TenantSpec;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.state.OutputLane;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.state.PendingOutput;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.CallHeader;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.KeyHash;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.UnwrappedRecord;
import io.hadron.proto.batch.WorkIds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Converts between records and the stored form of events and outputs, a batch of one record. */
final class Events {
    /** Builds uncompressed batches only, so it holds no native memory. */
    private static final ThreadLocal<BatchBuilder> BUILDER =
            ThreadLocal.withInitial(() -> new BatchBuilder(new BatchCodec()));

    private static final int KEPT_KEY_BYTES = 256;

    /** Room in a batch beyond the bounds of its outputs. */
    private static final int SLACK_BYTES = 1 << 10;

    private static final ByteBuffer EMPTY = BatchBuilder.single(0, null, null, List.of());

    /** The part of an event's type that is compared with the awaited types, and logged. */
    private static final int TYPE_LENGTH = 1_024;

    private static final ThreadLocal<MessageDigest> SHA = ThreadLocal.withInitial(Sha256::create);

    /** An event in its stored form. */
    record Found(InputEvent event, ByteBuffer bytes) {
        boolean isLarge() {
            return bytes.remaining() > PipelineLimits.SMALL_BYTES;
        }
    }

    private Events() {}

    /** Returns the type of a record if the pipeline waits for it, or null. */
    static @Nullable String awaitedType(RecordView record, PipelineView view) {
        String type = view.findsByKey() ? text(record, ReservedHeaders.TYPE) : null;
        String cut = type == null ? null : type.substring(0, Math.min(type.length(), TYPE_LENGTH));
        return cut != null && view.waits().awaits(cut) ? cut : null;
    }

    /**
     * Copies a record, or returns null if it is large and not admitted.
     *
     * @param checked the event gets its {@link InputEvent#keyCheck}
     * @param admitsLarge gets the size of a large record; null = such a record is truncated
     */
    static @Nullable Found of(
            RecordView record, boolean checked, @Nullable LongPredicate admitsLarge) {
        if (record instanceof UnwrappedRecord event
                && admitsLarge != null
                && event.sizeBound() > PipelineLimits.SMALL_BYTES) {
            // Its headers may need its decoded data, which must wait for the memory too.
            return admitsLarge.test(event.sizeBound())
                    ? of(record, record.headers(), checked, _ -> true)
                    : null;
        }
        return of(record, record.headers(), checked, admitsLarge);
    }

    /** As above, with other headers. */
    static @Nullable Found of(
            RecordView record,
            List<RecordHeader> headers,
            boolean checked,
            @Nullable LongPredicate admitsLarge) {
        byte[] key = record.copyKey();
        long bound =
                BatchBuilder.singleRecordBound(
                        key == null ? 0 : key.length, Math.max(0, record.valueSize()), headers);
        boolean large = bound > PipelineLimits.SMALL_BYTES;
        if (large && admitsLarge != null && !admitsLarge.test(bound)) {
            return null;
        }
        boolean truncated = large && admitsLarge == null;
        ByteBuffer bytes;
        if (truncated) {
            bytes =
                    BatchBuilder.single(
                            Math.max(0, record.timestamp()),
                            key == null
                                    ? null
                                    : Arrays.copyOf(key, Math.min(key.length, KEPT_KEY_BYTES)),
                            null,
                            List.of());
        } else {
            BatchBuilder builder = builder((int) bound);
            append(builder, Math.max(0, record.timestamp()), record, headers);
            bytes = builder.build(ProducerStamp.NONE, Compression.NONE);
        }
        int hops = Math.clamp(number(headers, ReservedHeaders.HOPS), 0, PipelineLimits.HOPS);
        long dueMs = Math.max(0, number(headers, ReservedHeaders.DELIVER_AT));
        long check = checked ? check(key) : 0;
        return new Found(
                new InputEvent(
                        record.offset(),
                        hash(key),
                        hops,
                        dueMs,
                        truncated,
                        bytes.remaining(),
                        check,
                        checked ? id(record) : 0,
                        null),
                bytes);
    }

    /** See {@code StartContext.tenant}. Returns 0 if the record lacks the header, or the key. */
    static long tenant(RecordView record, @Nullable TenantSpec tenants) {
        ByteBuffer name =
                tenants == null
                        ? null
                        : tenants.header() == null ? record.key() : record.header(tenants.header());
        if (name == null) {
            return 0;
        }
        MessageDigest sha = SHA.get();
        sha.update(name.duplicate());
        return (ByteBuffer.wrap(sha.digest()).getLong() & Long.MAX_VALUE) | 1;
    }

    /** Returns only the offset, the key and the id of a record. */
    static InputEvent keyOf(RecordView record) {
        byte[] key = record.copyKey();
        return new InputEvent(
                record.offset(), hash(key), 0, 0, false, 0, check(key), id(record), null);
    }

    /** Returns the record of {@link PayloadRef#TIMEOUT}. */
    static ByteBuffer timeout() {
        return BatchBuilder.single(0, null, "{}".getBytes(StandardCharsets.UTF_8), List.of());
    }

    /** See {@link InputEvent#id}. */
    static long id(RecordView record) {
        ByteBuffer id = record.header(ReservedHeaders.ID);
        if (id == null || !id.hasRemaining()) {
            return 0;
        }
        MessageDigest sha = SHA.get();
        sha.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, id.remaining()));
        sha.update(id);
        ByteBuffer source = record.header("ce_source");
        if (source != null) {
            sha.update(source);
        }
        return ByteBuffer.wrap(sha.digest()).getLong() | 1;
    }

    /** See {@link InputEvent#keyCheck}. */
    static long check(byte @Nullable [] key) {
        return key == null ? 0 : ByteBuffer.wrap(SHA.get().digest(key)).getLong();
    }

    private static long number(List<RecordHeader> headers, String name) {
        for (RecordHeader header : headers.reversed()) {
            if (header.key().equals(name) && header.value() != null) {
                return ReservedHeaders.number(ByteBuffer.wrap(header.value()));
            }
        }
        return -1;
    }

    static long hash(byte @Nullable [] key) {
        if (key == null) {
            return InputEvent.NO_KEY;
        }
        CRC32C other = new CRC32C();
        other.update(key);
        return InputEvent.hash(KeyHash.murmur2(key), (int) other.getValue());
    }

    /** Returns the record of a stored event. It is valid until this thread opens another batch. */
    static RecordView record(ByteBuffer bytes) {
        BatchReader reader = BatchRecords.open(BatchView.of(bytes.slice(), 0));
        Invariant.check(reader.next(), "a stored event without a record");
        return reader.record();
    }

    /** Returns a copy of a stored record with a key. */
    static ByteBuffer withKey(ByteBuffer bytes, ByteBuffer key) {
        RecordView record = record(bytes);
        List<RecordHeader> headers = record.headers();
        long bound =
                BatchBuilder.singleRecordBound(
                        key.remaining(), Math.max(0, record.valueSize()), headers);
        BatchBuilder builder = builder(Math.toIntExact(bound));
        Invariant.check(
                builder.tryAppend(Math.max(0, record.timestamp()), key, record.value(), headers),
                "no room for a record with its key");
        return builder.build(ProducerStamp.NONE, Compression.NONE);
    }

    /** Returns the size of a stored record as publishers compare it with maxRecordSize. */
    static long size(ByteBuffer bytes) {
        return size(record(bytes));
    }

    private static long size(RecordView record) {
        return BatchBuilder.singleRecordBound(
                        Math.max(0, record.keySize()),
                        Math.max(0, record.valueSize()),
                        record.headers())
                - BatchBuilder.singleRecordBound(0, 0, List.of());
    }

    static @Nullable String text(RecordView record, String header) {
        ByteBuffer value = record.header(header);
        return value == null ? null : StandardCharsets.UTF_8.decode(value).toString();
    }

    /** Lets go of the record that this thread has opened last, which may be large. */
    static void forget() {
        var _ = record(EMPTY).headers();
    }

    /** Writes a part of payloads into a buffer, as a batch for the log. Returns its size. */
    static int frame(ByteBuffer part, long nowMs, ByteBuffer room) {
        BatchBuilder builder = BUILDER.get().begin(room);
        Invariant.check(builder.tryAppend(nowMs, null, part, List.of()), "no room for a part");
        return builder.build(ProducerStamp.NONE, Compression.NONE).remaining();
    }

    /** Returns the size of the buffer for {@link #batch}. */
    static int roomFor(OutputLane.Batch batch) {
        return batch.boundBytes() + RecordBatchLayout.HEADER_SIZE + SLACK_BYTES;
    }

    /**
     * Builds the batch of a lane, with the headers that name the origin of each output. It begins
     * the given room, or lies on the heap if it has outgrown that.
     */
    static ByteBuffer batch(
            OutputLane.Batch batch,
            List<ByteBuffer> payloads,
            ProducerStamp producer,
            ReadablePartition input,
            long nowMs,
            ByteBuffer room) {
        BatchBuilder builder = BUILDER.get().begin(room);
        for (int i = 0; i < payloads.size(); i++) {
            PendingOutput output = batch.outputs().get(i);
            RecordView record = record(payloads.get(i));
            // A stream that deletes by age would delete the copy of an old event at once.
            long timestamp =
                    output.letter() == null && output.run() != PendingOutput.NOTICE
                            ? record.timestamp()
                            : nowMs;
            List<RecordHeader> headers = headers(output, record, input.place());
            if (output.letter() != null
                    && input.metadata().featureLevel() >= FeatureLevel.SAFE_DEFAULTS) {
                addIdentity(headers, input.originAt(output.ref().offset()), record);
            }
            if (output.letter() != null
                    && size(record) > input.maxRecordBytes()
                    && input.metadata().featureLevel() >= FeatureLevel.FROM_KAFKA) {
                headers.add(header(ReservedHeaders.LETTER_COMPRESSED, true));
            }
            UUID work = output.work();
            if (work != null) {
                WorkIds.stamp(work, timestamp, record.key(), record.value(), headers);
            }
            append(builder, timestamp, record, headers);
        }
        return builder.build(producer, Compression.NONE);
    }

    private static List<RecordHeader> headers(
            PendingOutput output, RecordView record, PartitionPlace place) {
        PendingOutput.Letter letter = output.letter();
        List<RecordHeader> headers = new ArrayList<>(record.headers());
        headers.removeIf(header ->
                header.key().equals(ReservedHeaders.HOPS)
                        || header.key().equals(ReservedHeaders.INSTANCE)
                        || (output.run() != PendingOutput.NOTICE
                                && header.key().equals(CallHeader.NAME))
                        || (letter != null && header.key().equals(ReservedHeaders.DELIVER_AT)));
        headers.add(
                header(
                        ReservedHeaders.INSTANCE,
                        output.name()
                                + "/"
                                + place.index()
                                + "/"
                                + output.ref().offset()
                                + (output.run() > 1 ? "#" + output.run() : "")));
        headers.add(header(ReservedHeaders.HOPS, output.hops()));
        if (letter != null) {
            headers.add(header("hadron-dl-stream", place.name()));
            headers.add(header("hadron-dl-partition", place.index()));
            headers.add(header("hadron-dl-offset", output.ref().offset()));
            headers.add(header("hadron-dl-stage", letter.stage()));
            headers.add(header("hadron-dl-attempts", letter.attempts()));
            headers.add(header("hadron-dl-reason", letter.reason()));
            headers.add(header("hadron-dl-timestamp", record.timestamp()));
        }
        return headers;
    }

    /** Adds the headers from which a redrive takes the work id of a letter's event. */
    private static void addIdentity(List<RecordHeader> headers, long origin, RecordView event) {
        if (origin != 0) {
            headers.add(header("hadron-dl-origin", HexFormat.of().toHexDigits(origin)));
        }
        UUID work = WorkIds.read(event);
        if (work != null) {
            headers.add(header("hadron-dl-work", work));
        }
    }

    static RecordHeader header(String name, Object value) {
        return new RecordHeader(name, value.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static BatchBuilder builder(int bytes) {
        return BUILDER.get().begin(ByteBuffer.allocate(bytes));
    }

    /**
     * Appends a copy of a record. Grows the batch if header names that were not valid UTF-8 have
     * become longer.
     */
    private static void append(
            BatchBuilder builder, long timestamp, RecordView record, List<RecordHeader> headers) {
        while (!builder.tryAppend(timestamp, record.key(), record.value(), headers)) {
            long more =
                    BatchBuilder.singleRecordBound(
                            Math.max(0, record.keySize()),
                            Math.max(0, record.valueSize()),
                            headers);
            builder.moveTo(ByteBuffer.allocate(Math.toIntExact(2 * (builder.sizeBytes() + more))));
        }
    }
}
