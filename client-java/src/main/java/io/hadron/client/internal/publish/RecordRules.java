package io.hadron.client.internal.publish;

import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.Partitioner;
import io.hadron.client.internal.cluster.Notices;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordTime;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Turns events into the records of one stream: their headers, time, size and partition.
 * Thread-safe.
 */
public final class RecordRules {
    private final String name;
    private final String source;
    private final Notices notices;
    private final MistakenType mistake = new MistakenType();
    private final String idPrefix = UUID.randomUUID() + "-";
    private final AtomicLong nextId = new AtomicLong();
    private final NowAndThen expired = new NowAndThen();
    private final NowAndThen corrected = new NowAndThen();

    /**
     * Creates the rules for the stream with this name. The source is the default of CloudEvents.
     */
    public RecordRules(String name, String source, Notices notices) {
        this.name = name;
        this.source = source;
        this.notices = notices;
    }

    public List<RecordHeader> headersOf(Event event) {
        List<RecordHeader> headers = event.publishedHeaders(this::newId, source);
        if (mistake.isLikely(event, headers)) {
            tell(
                    "an event has the type \""
                            + event.type()
                            + "\" and no key. If that text is meant as the key, use Event.record(key, value)");
        }
        return headers;
    }

    /**
     * Returns the record's timestamp after checking it: retention deletes records by timestamp, so
     * a wrong one would silently lose the record.
     */
    public long timeOf(Event event, StreamLimits limits) {
        long timestamp = checkedTimestamp(event, limits);
        List<RecordHeader> headers = event.headers();
        for (int i = 0; i < headers.size(); i++) {
            if (headers.get(i).key().equals(ReservedHeaders.DELIVER_AT)) {
                checkDelay(headers.get(i).value(), timestamp, limits.retentionMs());
            }
        }
        return timestamp;
    }

    private void checkDelay(byte @Nullable [] header, long timestamp, long retentionMs) {
        long dueMs = ReservedHeaders.number(header == null ? null : ByteBuffer.wrap(header));
        if (dueMs < 0) {
            throw refused(
                    ErrorCode.INVALID_TIMESTAMP,
                    "the header "
                            + ReservedHeaders.DELIVER_AT
                            + " must be milliseconds since 1970");
        }
        if (retentionMs > 0
                && dueMs - timestamp >= retentionMs
                && dueMs > System.currentTimeMillis()) {
            Fault fault =
                    refused(
                                    ErrorCode.INVALID_TIMESTAMP,
                                    "the record is due at "
                                            + Instant.ofEpochMilli(dueMs)
                                            + ", but retention may delete it from "
                                            + Instant.ofEpochMilli(timestamp + retentionMs)
                                            + " on")
                            .fault();
            throw HadronException.of(
                    fault.withAdvice(
                            "Choose a shorter delay, or raise the stream's retention.time."));
        }
    }

    private long checkedTimestamp(Event event, StreamLimits limits) {
        long now = System.currentTimeMillis();
        boolean byClock = event.timestamp() == Event.NOW;
        long given = byClock ? now : event.timestamp();
        long retention = limits.retentionMs();
        String problem = RecordTime.problemOf(given);
        if (problem != null && (given >= RecordTime.EARLIEST_MS || (byClock && retention > 0))) {
            throw refused(
                    ErrorCode.INVALID_TIMESTAMP,
                    byClock ? "the clock of this machine is wrong: " + problem : problem);
        }
        if (byClock || retention == 0 || now - given <= retention) {
            return given;
        }
        long meant = problem == null ? given : RecordTime.meantBy(given, now);
        if (meant != given && corrected.isDue(now)) {
            tell(problem + ". The record is published as one of " + Instant.ofEpochMilli(meant));
        }
        if (now - meant > retention && expired.isDue(now)) {
            tell(
                    "a record of "
                            + Instant.ofEpochMilli(meant)
                            + " is older than the stream keeps records ("
                            + Duration.ofMillis(retention)
                            + "), so it is deleted soon after it is published");
        }
        return meant;
    }

    private void tell(String notice) {
        notices.tell("publishing to " + name + ": " + notice);
    }

    public int checkedSize(
            StreamLimits limits, int keyBytes, int valueBytes, List<RecordHeader> headers) {
        long bound = BatchBuilder.singleRecordBound(keyBytes, valueBytes, headers);
        // Nodes allow for the fixed part of the encoding on top of the limit.
        long record = bound - BatchBuilder.singleRecordBound(0, 0, List.of());
        if (record > limits.maxRecordBytes()) {
            throw refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the record needs up to "
                            + record
                            + " bytes, the stream's limit is "
                            + limits.maxRecordBytes());
        }
        if (bound > limits.maxBatchBytes()) {
            throw refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the record needs up to "
                            + bound
                            + " bytes; batches may have "
                            + limits.maxBatchBytes());
        }
        return (int) bound;
    }

    public int partition(Partitioner partitioner, Event event, int partitions) {
        int named = event.partition();
        int chosen =
                named == Event.ANY_PARTITION ? partitioner.partition(event, partitions) : named;
        if (chosen != Partitioner.ANY && (chosen < 0 || chosen >= partitions)) {
            throw refused(
                    ErrorCode.INVALID_REQUEST,
                    "there is no partition " + chosen + "; it has " + partitions);
        }
        return chosen;
    }

    HadronException refused(ErrorCode code, String why) {
        return Failures.of(code, Outcome.DEFINITE, "publishing to " + name + ": " + why);
    }

    private String newId() {
        return idPrefix + Long.toString(nextId.getAndIncrement(), 36);
    }
}
