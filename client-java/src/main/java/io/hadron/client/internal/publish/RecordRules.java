package io.hadron.client.internal.publish;

import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.Partitioner;
import io.hadron.client.internal.cluster.EventClock;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Notices;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.text.UriText;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchLimits;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordTime;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.wire.StreamInfo;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns events into the records of one stream: their headers, time, size and partition. Publishers,
 * transactions and the outputs of stages all use it. Thread-safe.
 */
public final class RecordRules {
    private final String name;
    private final String source;
    private final Notices notices;
    private final EventClock clock;
    private final MistakenType mistake = new MistakenType();
    private final String idPrefix = UUID.randomUUID() + "-";
    private final AtomicLong nextId = new AtomicLong();
    private final NowAndThen expired = new NowAndThen();
    private final NowAndThen corrected = new NowAndThen();
    private final NowAndThen misnamed = new NowAndThen();
    private final NowAndThen skipped = new NowAndThen();
    private final NowAndThen misdated = new NowAndThen();

    /** Creates the rules for the stream with this name. */
    public RecordRules(String name, Lane lane) {
        this.name = name;
        this.source = UriText.reference(lane.options().name());
        this.notices = lane.notices();
        this.clock = lane.clock().forStream(name);
    }

    public List<RecordHeader> headersOf(Event event) {
        return headersOf(event, this::newId, source);
    }

    /** As {@link #headersOf(Event)}, with other defaults for a CloudEvent. */
    public List<RecordHeader> headersOf(Event event, Supplier<String> id, String origin) {
        List<RecordHeader> headers = clock.delayed(event).publishedHeaders(id, origin);
        if (event.type() != null) {
            checkNames(event.headers());
        }
        if (mistake.isLikely(event, headers)) {
            tell(
                    "an event has the type \""
                            + event.type()
                            + "\" and no key. If that text is meant as the key, use Event.record(key, value)");
        }
        return headers;
    }

    /** Implements {@link io.hadron.client.Publisher#check}. */
    @Nullable String check(Event event, StreamLimits limits, StreamInfo stream) {
        List<RecordHeader> headers = headersOf(event);
        byte[] key = event.key();
        byte[] value = event.value();
        checkedSize(
                limits, key == null ? 0 : key.length, value == null ? 0 : value.length, headers);
        checkKey(event, limits);
        long timestamp = timeOf(event, limits);
        if (headers.size() > BatchLimits.MOST_HEADERS) {
            throw refused(
                    ErrorCode.INVALID_REQUEST,
                    "a record has at most " + BatchLimits.MOST_HEADERS + " headers");
        }
        if (stream.getOutTable() && headers.stream().noneMatch(header -> isId(header, stream))) {
            throw refused(
                    ErrorCode.INVALID_ID,
                    "it is an OutTable, and needs an id that is "
                            + (stream.getIntegerIds()
                                    ? "an integer from 0 to 2^63 - 2"
                                    : "not empty"));
        }
        long retention = limits.retentionMs();
        return retention > 0 && clock.millis() - timestamp > retention
                ? tooOld(timestamp, retention)
                : null;
    }

    /** Refuses an event without a key or with a delay, if the stream is compacted. */
    public void checkKey(Event event, StreamLimits limits) {
        if (!limits.compacted()) {
            return;
        }
        if (event.key() == null) {
            throw refused(ErrorCode.KEY_REQUIRED, "it is compacted, so each record needs a key");
        }
        for (RecordHeader header : event.headers()) {
            if (header.key().equals(ReservedHeaders.DELIVER_AT)) {
                throw HadronException.of(
                        refused(
                                        ErrorCode.INVALID_BATCH,
                                        "it is compacted, so its records cannot be delayed")
                                .fault()
                                .withAdvice("Publish without a delay."));
            }
        }
    }

    private static boolean isId(RecordHeader header, StreamInfo stream) {
        byte[] id = header.value();
        return header.key().equals(ReservedHeaders.ID)
                && id != null
                && id.length > 0
                && (!stream.getIntegerIds() || ReservedHeaders.number(ByteBuffer.wrap(id)) >= 0);
    }

    private void checkNames(List<RecordHeader> headers) {
        for (int i = 0; i < headers.size(); i++) {
            String header = headers.get(i).key();
            if (header.startsWith("ce_")
                    && !isAttribute(header)
                    && misnamed.isDue(clock.millis())) {
                tell(
                        "the header "
                                + header
                                + " makes a CloudEvent invalid: after ce_ only lower-case letters and digits may follow. Rename the header");
            }
        }
    }

    private static boolean isAttribute(String header) {
        for (int i = "ce_".length(); i < header.length(); i++) {
            char c = header.charAt(i);
            if ((c < 'a' || c > 'z') && (c < '0' || c > '9')) {
                return false;
            }
        }
        return header.length() > "ce_".length();
    }

    /**
     * Returns the record's timestamp after checking it: retention deletes records by timestamp, so
     * a wrong one would silently lose the record.
     */
    public long timeOf(Event event, StreamLimits limits) {
        if (!limits.brokerTimestamps()) {
            return timeOf(event, limits.retentionMs(), limits.held());
        }
        long now =
                withCheckedDelay(event, clock.millis(), limits.held() ? 0 : limits.retentionMs());
        // The stream may have returned to the producer's timestamps a moment ago.
        return event.timestamp() == Event.NOW ? now : event.timestamp();
    }

    /**
     * As {@link #timeOf(Event, StreamLimits)}; a retention of 0 deletes nothing.
     *
     * @param held whether a consumer keeps a delayed record beyond the retention
     */
    public long timeOf(Event event, long retentionMs, boolean held) {
        return withCheckedDelay(
                event, checkedTimestamp(event, retentionMs), held ? 0 : retentionMs);
    }

    private long withCheckedDelay(Event event, long timestamp, long retentionMs) {
        List<RecordHeader> headers = clock.delayed(event).headers();
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).key().equals(ReservedHeaders.DELIVER_AT)) {
                checkDelay(headers.get(i).value(), timestamp, retentionMs);
                break; // only the last one is published
            }
        }
        return timestamp;
    }

    private void checkDelay(byte @Nullable [] header, long timestamp, long retentionMs) {
        long dueMs = ReservedHeaders.number(header == null ? null : ByteBuffer.wrap(header));
        long now = clock.millis();
        String problem = RecordTime.problemOfDelay(dueMs, timestamp, retentionMs, now);
        if (problem != null) {
            Fault fault = refused(ErrorCode.INVALID_TIMESTAMP, problem).fault();
            throw HadronException.of(
                    dueMs < 0 ? fault : fault.withAdvice(RecordTime.SHORTER_DELAY));
        }
        String doubt = dueMs == 0 ? null : RecordTime.problemOf(dueMs);
        if (doubt != null && misdated.isDue(now)) {
            tell(
                    "a delayed record is due "
                            + (dueMs < now ? "at once" : "very late")
                            + ": "
                            + doubt);
        }
        if (clock.hasSkipped(dueMs) && skipped.isDue(now)) {
            tell(
                    "a record is due at "
                            + Instant.ofEpochMilli(dueMs)
                            + ", but the broker's virtual time is "
                            + Instant.ofEpochMilli(now)
                            + " already. To delay it, use deliverAfter, or compute the time from the broker's clock");
        }
    }

    private long checkedTimestamp(Event event, long retention) {
        long now = clock.millis();
        boolean byClock = event.timestamp() == Event.NOW;
        long given = byClock ? now : event.timestamp();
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
            tell(tooOld(meant, retention));
        }
        return meant;
    }

    private static String tooOld(long timestamp, long retention) {
        return "a record of "
                + Instant.ofEpochMilli(timestamp)
                + " is older than the stream keeps records ("
                + Duration.ofMillis(retention)
                + "), so it is deleted soon after it is published, unless a group or a pipeline"
                + " holds it";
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
