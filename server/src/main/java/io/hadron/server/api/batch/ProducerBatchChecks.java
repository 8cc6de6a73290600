package io.hadron.server.api.batch;

import io.hadron.control.session.Failures;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.CompactedWrites;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.Timestamps;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.TimestampWindow;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.BatchLimits;
import io.hadron.proto.batch.BatchOrigin;
import io.hadron.proto.batch.BatchOutcome;
import io.hadron.proto.batch.BatchProblem;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchSummary;
import io.hadron.proto.batch.BatchValidator;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.ZstdWindows;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.config.LimitsConfig;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks batches of producers, on the event loop that received them. Each thread has its own codec
 * and validators.
 */
public final class ProducerBatchChecks {
    /** Kafka's default of max.message.bytes. */
    private static final int KAFKAS_BATCH_BYTES = 1_048_588;

    /** Room for the headers that Hadron adds to a record. */
    private static final int HEADER_ROOM = 64 << 10;

    /** The most headers that a pipeline and a redrive add to a record, with some to spare. */
    private static final int ADDED_HEADERS = 16;

    /** Largest overhead of a record's encoding, beyond key, value and headers. */
    private static final int RECORD_OVERHEAD = 64;

    private static final int LEAST_UNCOMPRESSED = 16 << 20;
    private static final int MAX_RECORDS = 1_000_000;

    /** A reader's buffer doubles while it decompresses, and others need direct memory meanwhile. */
    private static final int DIRECT_SHARE_OF_COPY = 6;

    /** The heap that a header takes in a reader. */
    private static final int HEADER_BYTES = 100;

    /** First id of the broker's own producers, which partitions never forget. */
    private static final long FIRST_INTERNAL_PRODUCER = 1L << 62;

    /**
     * @param inflates whether a record may fill the bound on decompression
     */
    private record Profile(BatchOrigin origin, int recordBytes, boolean inflates) {}

    private static final Profile COPIES = new Profile(BatchOrigin.LOG, Integer.MAX_VALUE, false);

    private static final class Tools {
        final BatchCodec codec = new BatchCodec();
        final Map<Profile, BatchValidator> validators = new HashMap<>();
        @Nullable BatchValidator copies;
    }

    private final LimitsConfig node;
    private final InstantSource time;
    private final LongSupplier latestMs;
    private final IntSupplier featureLevel;
    private final ThreadLocal<Tools> tools = ThreadLocal.withInitial(Tools::new);

    /**
     * Makes the checks of a node.
     *
     * @param latestMs the latest time on the clocks of all nodes
     */
    public ProducerBatchChecks(
            LimitsConfig node,
            InstantSource time,
            LongSupplier latestMs,
            IntSupplier featureLevel) {
        this.featureLevel = featureLevel;
        this.node = node;
        this.time = time;
        this.latestMs = latestMs;
    }

    /** Judges a batch above the usual limit by its size. Returns the refusal, or null. */
    public @Nullable Failure judgeLarge(int batchBytes, int streamRecordBytes) {
        int most = node.batchBytes(streamRecordBytes);
        if (batchBytes <= most) {
            return null;
        }
        return Failures.of(
                ErrorCode.BATCH_TOO_LARGE,
                "batch of "
                        + batchBytes
                        + " bytes; this node's limits.maxBatch and the stream's maxRecordSize allow "
                        + most);
    }

    /**
     * Checks that the payload is one valid batch of a client.
     *
     * @param streamRecordBytes the stream's limit for a record; the node's limit applies, too
     */
    public BatchInfo check(ByteBuffer bytes, int streamRecordBytes) throws RequestFailure {
        return check(
                bytes,
                new Profile(BatchOrigin.CLIENT, streamRecordBytes, false),
                Timestamps.PRODUCER);
    }

    /** Checks a batch of Hadron's clients for a stream. */
    public BatchInfo check(ByteBuffer bytes, StreamSpec spec) throws RequestFailure {
        int limit = spec.maxRecordSize().toInt();
        try {
            return check(bytes, new Profile(BatchOrigin.CLIENT, limit, false), spec.timestamps());
        } catch (RequestFailure refusal) {
            if (!mayBeRedriven(bytes, limit)) {
                throw refusal;
            }
            BatchInfo batch;
            try {
                batch =
                        check(
                                bytes,
                                new Profile(BatchOrigin.CLIENT, limit, true),
                                spec.timestamps());
            } catch (RequestFailure other) {
                // The first refusal names the limits that hold for publishers.
                throw other.failure().getCode() == refusal.failure().getCode() ? refusal : other;
            }
            BatchReader records = BatchRecords.open(BatchView.of(bytes, 0));
            if (records.next() && records.record().header(ReservedHeaders.REDRIVEN_FROM) != null) {
                return batch;
            }
            throw refusal;
        }
    }

    /**
     * A redriven record may exceed the limits for a record if it has its batch alone. It has gained
     * headers, and one that came compressed returns with another codec, which may pack it less
     * well.
     */
    private boolean mayBeRedriven(ByteBuffer bytes, int limit) {
        return followsKafka()
                && bytes.limit() >= RecordBatchLayout.HEADER_SIZE
                && bytes.getInt(RecordBatchLayout.RECORD_COUNT) == 1
                && bytes.limit() <= 2L * limit + HEADER_ROOM;
    }

    /**
     * Checks a batch of Kafka's producers, for which the stream's limit counts the bytes as they
     * are sent. A spaced stream also takes a larger batch of records within the limit.
     */
    public BatchInfo checkForeign(ByteBuffer bytes, StreamSpec spec) throws RequestFailure {
        int limit = spec.maxRecordSize().toInt();
        int most =
                Math.min(
                        node.recordBytes(),
                        spec.maxRecordSize().equals(StreamSpec.DEFAULT_MAX_RECORD_SIZE)
                                ? KAFKAS_BATCH_BYTES
                                : limit);
        boolean fits = bytes.limit() <= most;
        if (!fits && spec.isDense()) {
            throw new RequestFailure(
                    ErrorCode.BATCH_TOO_LARGE,
                    "batch of "
                            + bytes.limit()
                            + " bytes; the topic's max.message.bytes and this node's limits.maxRecord allow "
                            + most);
        }
        return check(
                bytes,
                new Profile(BatchOrigin.FOREIGN, limit, fits && followsKafka()),
                spec.timestamps());
    }

    private boolean followsKafka() {
        return featureLevel.getAsInt() >= FeatureLevel.FROM_KAFKA;
    }

    private BatchInfo check(ByteBuffer bytes, Profile profile, Timestamps times)
            throws RequestFailure {
        Tools own = tools.get();
        BatchValidator validator =
                own.validators.computeIfAbsent(
                        profile, key -> new BatchValidator(own.codec, limits(key), key.origin));
        return switch (validator.validate(bytes, 0)) {
            case BatchOutcome.Valid valid -> {
                checkTimes(
                        validator.oldestTimestamp(),
                        valid.first().maxTimestamp(),
                        times,
                        profile.origin);
                BatchView batch = BatchView.of(bytes, 0);
                if (profile.origin == BatchOrigin.FOREIGN) {
                    ZstdWindows.narrow(batch);
                }
                checkLevel(batch);
                checkWindow(batch);
                yield info(valid.first(), batch.isTransactional());
            }
            case BatchOutcome.Invalid invalid ->
                    throw new RequestFailure(codeOf(invalid.problem()), message(invalid, profile));
        };
    }

    /**
     * Checks the batches of a copy. Only the node's limits apply: the source may have lowered its
     * maxRecordSize after it took a record.
     */
    public void checkCopied(ByteBuffer bytes) throws RequestFailure {
        Tools own = tools.get();
        if (own.copies == null) {
            own.copies = new BatchValidator(own.codec, limitsOfCopies(), BatchOrigin.LOG);
        }
        switch (own.copies.validateAll(bytes, 0)) {
            case BatchOutcome.Invalid invalid ->
                    throw new RequestFailure(codeOf(invalid.problem()), messageOfCopy(invalid));
            case BatchOutcome.Valid valid -> {
                for (BatchSummary batch : valid.batches()) {
                    checkWindow(BatchView.of(bytes, batch.position()));
                }
                try {
                    CopiedBatches.check(bytes);
                } catch (BatchFormatException e) {
                    throw new RequestFailure(codeOf(e.problem()), String.valueOf(e.getMessage()));
                }
            }
        }
    }

    /** Refuses a valid batch with a delay or without a key, if the stream is compacted. */
    public static void checkKeys(ByteBuffer bytes, PartitionPlace place, StreamSpec spec)
            throws RequestFailure {
        Failure refusal = CompactedWrites.refusal(bytes, place.name(), spec);
        if (refusal != null) {
            throw new RequestFailure(refusal);
        }
    }

    /** As {@link #flawOfSingle}, with the node's limit. The leader knows that of the stream. */
    public @Nullable Failure flawOfOutput(ByteBuffer bytes) {
        Failure flaw = flawOfSingle(bytes, node.recordBytes());
        boolean tooLarge =
                flaw != null
                        && (flaw.getCode() == ErrorCode.RECORD_TOO_LARGE.number()
                                || flaw.getCode() == ErrorCode.BATCH_TOO_LARGE.number());
        return tooLarge
                ? Failures.builder(
                                ErrorCode.RECORD_TOO_LARGE,
                                "a record of "
                                        + bytes.remaining()
                                        + " bytes, no stream of this node takes more than "
                                        + node.recordBytes())
                        .setAdvice("Return a smaller output, or the address of the data.")
                        .build()
                : flaw;
    }

    /** Returns why the bytes are not a valid batch of one uncompressed record, or null. */
    public @Nullable Failure flawOfSingle(ByteBuffer bytes, int recordBytes) {
        try {
            BatchInfo batch = check(bytes, recordBytes);
            boolean plain =
                    batch.count() == 1
                            && !batch.isIntent()
                            && BatchView.of(bytes, 0).compression() == Compression.NONE;
            return plain
                    ? null
                    : Failures.of(
                            ErrorCode.INVALID_BATCH, "not a batch of one uncompressed record");
        } catch (RequestFailure e) {
            return e.failure().getCode() == ErrorCode.RECORD_TOO_LARGE.number()
                    ? Failures.of(
                            ErrorCode.RECORD_TOO_LARGE,
                            "a record of "
                                    + bytes.remaining()
                                    + " bytes, "
                                    + Math.min(recordBytes, node.recordBytes())
                                    + " are allowed")
                    : e.failure();
        }
    }

    public long nowMs() {
        return time.millis();
    }

    public TimestampWindow window(Timestamps times) {
        return new TimestampWindow(times, nowMs(), latestMs.getAsLong());
    }

    private void checkTimes(long oldestMs, long newestMs, Timestamps times, BatchOrigin origin)
            throws RequestFailure {
        // The other nodes' clocks cost a lock, so the cluster's time is asked first.
        long nowMs = nowMs();
        TimestampWindow own = new TimestampWindow(times, nowMs, nowMs);
        if (own.admits(oldestMs) && own.admits(newestMs)) {
            return;
        }
        TimestampWindow all = window(times);
        String problem = all.problemOf(all.admits(newestMs) ? oldestMs : newestMs);
        if (problem != null) {
            throw new RequestFailure(
                    times.hasLimits() || origin == BatchOrigin.FOREIGN
                            ? ErrorCode.INVALID_TIMESTAMP
                            : ErrorCode.INVALID_BATCH,
                    problem);
        }
    }

    /** A leader of an older version would deliver delayed records at once. */
    private void checkLevel(BatchView batch) throws RequestFailure {
        if (batch.hasDelays() && featureLevel.getAsInt() < FeatureLevel.IDS_KEYS_DELAYS) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.NOT_AVAILABLE_YET,
                                    "delayed events need feature level "
                                            + FeatureLevel.IDS_KEYS_DELAYS)
                            .setAdvice("Raise the level with: hadron cluster upgrade")
                            .build());
        }
    }

    /** A node of an older version could neither compact nor deliver the records. */
    private void checkWindow(BatchView batch) throws RequestFailure {
        if (featureLevel.getAsInt() < FeatureLevel.WIDE_ZSTD && ZstdWindows.isWide(batch)) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.NOT_AVAILABLE_YET,
                                    "a zstd window above 8 MiB needs feature level "
                                            + FeatureLevel.WIDE_ZSTD)
                            .setAdvice("Raise the level with: hadron cluster upgrade")
                            .build());
        }
    }

    private static String messageOfCopy(BatchOutcome.Invalid invalid) {
        if (invalid.problem() == BatchProblem.BATCH_TOO_LARGE) {
            return invalid.message() + "; raise this node's limits.maxRecord or limits.maxBatch";
        }
        boolean needsMemory =
                invalid.problem() == BatchProblem.RECORD_TOO_LARGE
                        || invalid.problem() == BatchProblem.UNCOMPRESSED_TOO_LARGE
                        || invalid.problem() == BatchProblem.TOO_MANY_HEADERS;
        return invalid.message() + (needsMemory ? "; raise this node's limits.directMemory" : "");
    }

    private String message(BatchOutcome.Invalid invalid, Profile profile) {
        if (invalid.problem() != BatchProblem.RECORD_TOO_LARGE) {
            return invalid.message();
        }
        if (profile.inflates) {
            return invalid.message() + " after decompression; a higher max.message.bytes raises it";
        }
        return invalid.message()
                + (profile.recordBytes <= node.recordBytes()
                        ? "; the stream's maxRecordSize"
                        : "; this node's limits.maxRecord and limits.inbound");
    }

    private BatchLimits limits(Profile profile) {
        int recordBytes = Math.min(profile.recordBytes, node.recordBytes());
        int batchBytes = node.batchBytes(recordBytes);
        boolean redriven = profile.inflates && profile.origin == BatchOrigin.CLIENT;
        int inflated = Math.max(batchBytes, LEAST_UNCOMPRESSED) + (redriven ? HEADER_ROOM : 0);
        return new BatchLimits(
                batchBytes,
                profile.inflates ? inflated : recordBytes + RECORD_OVERHEAD,
                inflated,
                MAX_RECORDS,
                BatchLimits.MOST_HEADERS + (redriven ? ADDED_HEADERS : 0));
    }

    /** Kafka limits only the compressed size, so only the memory of this node bounds the rest. */
    private BatchLimits limitsOfCopies() {
        BatchLimits usual = limits(COPIES);
        int inflated =
                Math.clamp(
                        node.directMemory().bytes() / DIRECT_SHARE_OF_COPY,
                        usual.maxUncompressedBytes() + HEADER_ROOM,
                        1 << 30);
        return new BatchLimits(
                usual.maxBatchBytes(), inflated, inflated, MAX_RECORDS, inflated / HEADER_BYTES);
    }

    private static BatchInfo info(BatchSummary batch, boolean transactional) throws RequestFailure {
        if (batch.producer().producerId() >= FIRST_INTERNAL_PRODUCER) {
            throw new RequestFailure(
                    ErrorCode.INVALID_BATCH,
                    "producer id "
                            + batch.producer().producerId()
                            + " was not allocated by this cluster");
        }
        return new BatchInfo(
                batch.recordCount(),
                batch.sizeBytes(),
                batch.maxTimestamp(),
                batch.producer().producerId(),
                batch.producer().epoch(),
                batch.producer().baseSequence(),
                transactional,
                false);
    }

    private static ErrorCode codeOf(BatchProblem problem) {
        return switch (problem) {
            case CRC -> ErrorCode.CORRUPT_BATCH;
            case CODEC -> ErrorCode.UNSUPPORTED_CODEC;
            case BATCH_TOO_LARGE -> ErrorCode.BATCH_TOO_LARGE;
            case RECORD_TOO_LARGE -> ErrorCode.RECORD_TOO_LARGE;
            case UNCOMPRESSED_TOO_LARGE -> ErrorCode.DECOMPRESSION_LIMIT;
            case TRUNCATED,
                    LENGTH,
                    MAGIC,
                    ATTRIBUTES,
                    CONTROL_REFUSED,
                    OFFSET,
                    RECORD_COUNT,
                    TOO_MANY_RECORDS,
                    PRODUCER,
                    TIMESTAMP,
                    COMPRESSED_DATA,
                    RECORD_CORRUPT,
                    TOO_MANY_HEADERS,
                    TRAILING_BYTES ->
                    ErrorCode.INVALID_BATCH;
        };
    }
}
