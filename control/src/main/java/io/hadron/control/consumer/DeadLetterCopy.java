package io.hadron.control.consumer;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.model.DeadLetterOrigin;
import io.hadron.core.model.Timestamps;
import io.hadron.core.partition.TimestampWindow;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.WorkIds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Makes the copy of a message for a dead-letter stream: the original key, value and headers, and
 * additional headers that name the origin and the cause.
 *
 * @param restamped true if the copy gets the present time. A target that deletes by age would
 *     delete the copy of an old message at once
 * @param logOrigin the origin of the message's offset; 0 = it has none, and the copy gets no work
 *     id
 */
record DeadLetterCopy(
        ReadablePartition partition,
        String group,
        DeadLetterOrigin origin,
        Cut cut,
        boolean restamped,
        long logOrigin) {
    static final String STREAM = "hadron-dl-stream";
    static final String PARTITION = "hadron-dl-partition";
    static final String OFFSET = "hadron-dl-offset";
    static final String ORIGIN = "hadron-dl-origin";
    static final String WORK = "hadron-dl-work";
    static final String GROUP = "hadron-dl-group";
    static final String ATTEMPTS = "hadron-dl-attempts";
    static final String CAUSE = "hadron-dl-cause";
    static final String REASON = "hadron-dl-reason";
    static final String TIMESTAMP = "hadron-dl-timestamp";
    static final String LOST = "hadron-dl-lost";
    static final String TRUNCATED = "hadron-dl-truncated";

    /**
     * The parts of a message that are left out because the copy would be too large for the target.
     */
    enum Cut {
        NOTHING(""),
        HEADERS("headers"),
        VALUE("headers and value"),
        ALL("headers, value and key");

        private final String what;

        Cut(String what) {
            this.what = what;
        }

        /** For people. */
        String what() {
            return what;
        }

        /** The next smaller copy, or null if this is the smallest. */
        @Nullable Cut more() {
            return switch (this) {
                case NOTHING -> HEADERS;
                case HEADERS -> VALUE;
                case VALUE -> ALL;
                case ALL -> null;
            };
        }
    }

    /**
     * The copy as a batch of one record.
     *
     * @param source the batch at the original's offset; null if retention has removed it. Without
     *     the original, the copy has neither key nor value
     */
    Payload make(
            ProducerStamp producer, @Nullable StoredBatch source, BufferPool buffers, long nowMs) {
        try (BatchCodec codec = new BatchCodec()) {
            RecordView original = source == null ? null : BatchRecords.at(source, origin.offset());
            UUID work = original == null ? null : WorkIds.read(original);
            List<RecordHeader> headers = headers(original, work, nowMs);
            if (original != null
                    && compression(source) != Compression.NONE
                    && exceedsStream(original)) {
                headers.add(text(ReservedHeaders.LETTER_COMPRESSED, "true"));
            }
            if (original == null) {
                headers.add(
                        text(
                                LOST,
                                (source == null ? "retention" : "key compaction")
                                        + " removed the record before it was copied"));
            }
            ByteBuffer key =
                    original == null || cut.compareTo(Cut.ALL) >= 0 ? null : original.key();
            ByteBuffer value =
                    original == null || cut.compareTo(Cut.VALUE) >= 0 ? null : original.value();
            long timestamp =
                    original == null || isRestamped(original, nowMs) ? nowMs : original.timestamp();
            if (logOrigin != 0) {
                // A redriven record has its original's id, but its failure is a new one.
                boolean redriven =
                        original != null && original.header(ReservedHeaders.REDRIVEN_FROM) != null;
                WorkIds.stamp(workId(redriven ? null : work), timestamp, key, value, headers);
            }
            long room =
                    BatchBuilder.singleRecordBound(
                            key == null ? 0 : key.remaining(),
                            value == null ? 0 : value.remaining(),
                            headers);
            Payload payload = buffers.allocate(Math.toIntExact(room));
            BatchBuilder builder = new BatchBuilder(codec).begin(payload.bytes());
            if (!builder.tryAppend(timestamp, key, value, headers)) {
                throw new IllegalStateException("a dead letter does not fit its own bound");
            }
            ByteBuffer batch = builder.build(producer, compression(source));
            return fitted(payload, batch.remaining(), buffers);
        }
    }

    private boolean exceedsStream(RecordView original) {
        long size =
                BatchBuilder.singleRecordBound(
                                Math.max(0, original.keySize()),
                                Math.max(0, original.valueSize()),
                                original.headers())
                        - BatchBuilder.singleRecordBound(0, 0, List.of());
        return size > partition.maxRecordBytes();
    }

    /** No publisher could send on a letter without a timestamp, or with one of the far future. */
    private boolean isRestamped(RecordView original, long nowMs) {
        return restamped
                || original.timestamp() < 0
                || !new TimestampWindow(Timestamps.PRODUCER, nowMs, nowMs)
                        .admits(original.timestamp());
    }

    private UUID workId(@Nullable UUID work) {

        return WorkIds.of(
                "dead letter",
                group,
                work != null ? work.toString() : logOrigin + "/" + origin.offset());
    }

    /** Copies a compressed batch to a buffer of its size, as it may stay cached for long. */
    private static Payload fitted(Payload built, int bytes, BufferPool buffers) {
        if (bytes > built.size() / 2) {
            return built.slice(0, bytes);
        }
        try {
            Payload exact = buffers.allocate(bytes);
            exact.bytes().put(built.bytes().limit(bytes));
            return exact;
        } finally {
            built.release();
        }
    }

    /**
     * Compressed if the original is: uncompressed, the copy might exceed the limit of the target.
     */
    private static Compression compression(@Nullable StoredBatch source) {
        Compression used =
                source == null ? null : BatchView.of(source.payload().bytes(), 0).compression();
        if (used == null) {
            return Compression.NONE;
        }
        // These two would cost the shard more time.
        return used == Compression.GZIP || used == Compression.SNAPPY ? Compression.LZ4 : used;
    }

    private List<RecordHeader> headers(
            @Nullable RecordView original, @Nullable UUID work, long nowMs) {
        List<RecordHeader> headers = new ArrayList<>();
        if (original != null && cut == Cut.NOTHING) {
            headers.addAll(original.headers());
            // The delay is over.
            headers.removeIf(header -> header.key().equals(ReservedHeaders.DELIVER_AT));
        }
        headers.add(text(STREAM, partition.place().name().toString()));
        headers.add(text(PARTITION, Integer.toString(partition.place().index())));
        headers.add(text(OFFSET, Long.toString(origin.offset())));
        if (logOrigin != 0) {
            headers.add(text(ORIGIN, HexFormat.of().toHexDigits(logOrigin)));
        }
        if (work != null) {
            headers.add(text(WORK, work.toString()));
        }
        headers.add(text(GROUP, group));
        headers.add(text(ATTEMPTS, Integer.toString(origin.attempts())));
        headers.add(text(CAUSE, origin.cause().name()));
        if (!origin.reason().isEmpty()) {
            headers.add(text(REASON, origin.reason()));
        }
        if (original != null && (isRestamped(original, nowMs) || hasTimestamp(headers))) {
            headers.add(text(TIMESTAMP, Long.toString(original.timestamp())));
        }

        if (original != null && cut != Cut.NOTHING) {
            headers.add(text(TRUNCATED, cut.what() + " left out: the copy would be too large"));
        }
        return headers;
    }

    /**
     * Whether the original is a dead letter itself, whose header must not pass for that of the
     * copy.
     */
    private static boolean hasTimestamp(List<RecordHeader> headers) {
        return headers.stream().anyMatch(header -> header.key().equals(TIMESTAMP));
    }

    private static RecordHeader text(String key, String value) {
        return new RecordHeader(key, value.getBytes(StandardCharsets.UTF_8));
    }
}
