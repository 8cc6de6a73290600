package io.hadron.gateway.records;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.Events;
import io.hadron.operations.data.JsonValueSplitter;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.server.gateway.HttpExchange;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The records of one request, with its parameters applied, and the memory that they need. */
public final class Upload {
    static final String NDJSON = "application/x-ndjson";

    /** JSON Lines has no registered type, so programs use several. */
    private static final Pattern LINES =
            Pattern.compile("(application|text)/(x-)?(ndjson|jsonl|json-?lines)");

    static final String EVENT = "application/cloudevents+json";
    static final String BATCH = "application/cloudevents-batch+json";

    public static final Param<String> KEY = Param.text("key", "The key of all records.");
    public static final Param<RecordHeader> HEADER =
            Param.of("header", "NAME=VALUE: a header of all records.", Events::header).repeated();
    public static final Param<String> TYPE = Param.text("type", "Makes CloudEvents of this type.");
    static final Param<String> ID =
            Param.text("id", "The id of a single record. An OutTable stream stores each id once.");
    static final Param<Duration> AFTER =
            Param.duration(
                    "after",
                    Duration.ofDays(36_500),
                    "Consumer groups get the records only after this delay.");

    static final Param<Boolean> DELETE =
            Param.flag("delete", "Publishes a tombstone for the key. The body must be empty.");

    /** Records up to this size stay in memory after the check, and are not parsed again. */
    private static final long MOST_KEPT_BYTES = 2 << 20;

    private static final int OBJECT_BYTES = 112;

    private record Numbered(int number, Event event) {}

    private final HttpExchange exchange;
    private final LongConsumer charge;
    private final UnaryOperator<Event> parameters;
    private final boolean hasId;
    private final Body body;
    private final int bodyBytes;
    private @Nullable List<Numbered> kept;
    private int count;
    private long heapBytes;
    private long longest;

    /** Reads the body. The function takes memory until the request ends, or throws. */
    public Upload(Request request, LongConsumer charge) {
        this.exchange = request.exchange();
        this.charge = charge;
        this.parameters = parameters(request);
        this.hasId = request.has(ID);
        String type = request.mediaType();
        boolean structured = type.equals(EVENT) || type.equals(BATCH);
        // The data of a binary event may be NDJSON.
        boolean binary = !structured && request.header("ce-specversion") != null;
        boolean json = structured || (LINES.matcher(type).matches() && !binary);
        byte[] bytes = json ? BodyText.of(request) : request.body();
        this.bodyBytes = bytes.length;
        if (request.has(DELETE) && request.get(DELETE)) {
            this.body = Body.of(tombstone(request.find(KEY), bytes));
        } else if (json) {
            this.body =
                    structured
                            ? new CloudEventsJson(bytes, type.equals(BATCH), this::beforeRecord)
                            : JsonValueSplitter.isNeeded(bytes, true)
                                    ? new JsonValues(bytes, this::beforeRecord)
                                    : new JsonLines(bytes, this::beforeRecord);
        } else {
            // A record that is larger than the publisher's buffer gets a batch beyond it.
            charge.accept(bytes.length);
            if (!binary && (type.equals("text/csv") || type.equals("text/tab-separated-values"))) {
                request.say(
                        "The whole table is one record. For a record of each row, send NDJSON, or use hadron pub --csv.");
            }
            this.body = Body.of(whole(request, bytes, binary));
        }
    }

    private static Event tombstone(@Nullable String key, byte[] body) {
        if (key == null || body.length > 0) {
            throw OperationFailure.usage(
                    "delete needs a key and an empty body",
                    "To delete several keys, send NDJSON with null values instead.");
        }
        return Event.tombstone(key);
    }

    private static Event whole(Request request, byte[] bytes, boolean isCloudEvent) {
        try {
            Event event =
                    isCloudEvent
                            ? CloudEventAttributes.of(request.exchange().headers())
                                    .event(bytes.length == 0 ? null : bytes)
                            : Event.record(null, bytes);
            String encoding = request.header("Content-Encoding");
            return encoding == null ? event : event.header("content-encoding", encoding);
        } catch (IllegalArgumentException e) {
            throw Body.malformed("the event", e);
        }
    }

    private static UnaryOperator<Event> parameters(Request request) {
        String key = request.find(KEY);
        String id = request.find(ID);
        String type = request.find(TYPE);
        Duration after = request.find(AFTER);
        List<RecordHeader> headers = request.all(HEADER);
        if ("".equals(type) || "".equals(id)) {
            throw OperationFailure.usage(
                    "type or id is empty", "Give it a value, or leave it out.");
        }
        return given -> {
            Event event = key == null ? given : given.key(key);
            event = id == null ? event : event.id(id);
            event = after == null ? event : event.deliverAfter(after);
            for (RecordHeader header : headers) {
                event = event.header(header.key(), header.value());
            }
            return type == null ? event : Events.cloudEvent(event, type);
        };
    }

    /** Decoding holds two copies of one record. Later, one of them pays for its batch. */
    private void beforeRecord(long bytes) {
        if (bytes > longest) {
            charge.accept(2 * (bytes - longest));
            longest = bytes;
        }
    }

    /**
     * Parses all records, and passes each to the rule, which throws {@link HadronException.Invalid}
     * to refuse it.
     */
    void check(Consumer<Event> rule) {
        List<Numbered> first = new ArrayList<>();
        count = 0;
        heapBytes = 0;
        forEach((number, event) -> {
            // A client that has timed out sends its request again, and the work would pile up.
            if (count > 0 && !exchange.isOpen()) {
                throw new UncheckedIOException(new ClosedChannelException());
            }
            if (++count > 1 && hasId) {
                throw OperationFailure.usage(
                        "id names one record", "Give each record its own field id.");
            }
            try {
                rule.accept(event);
            } catch (HadronException.Invalid e) {
                throw new OperationFailure(
                        FailureKind.FAILED,
                        body.place(number) + ": " + e.fault().message(),
                        "Nothing was published. " + e.advice(),
                        e);
            }
            long bytes = memoryOf(event);
            heapBytes += bytes;
            if (count == 1 || keeps()) {
                charge.accept(count == 1 || kept != null ? 0 : bytes);
                first.add(new Numbered(number, event));
            } else {
                first.clear();
            }
            return true;
        });
        kept = first.size() == count ? first : null;
    }

    private boolean keeps() {
        return Math.max(bodyBytes, heapBytes) <= MOST_KEPT_BYTES;
    }

    private static long memoryOf(Event event) {
        long bytes = (long) OBJECT_BYTES + size(event.key()) + size(event.value());
        for (RecordHeader header : event.headers()) {
            bytes += OBJECT_BYTES + header.key().length() + size(header.value());
        }
        return bytes;
    }

    private static int size(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** Passes the records to the sink, until it returns false. */
    void forEach(Body.Sink sink) {
        if (kept == null) {
            TimeSlice slice = new TimeSlice();
            body.forEach((number, event) -> {
                slice.pauseIfSpent();
                return sink.take(number, parameters.apply(event));
            });
            return;
        }
        for (Numbered one : kept) {
            if (!sink.take(one.number(), one.event())) {
                return;
            }
        }
    }

    /** Returns the only record, and refuses a body with more or none. */
    public Event single() {
        check(_ -> {});
        if (count != 1) {
            throw OperationFailure.usage(
                    "the body has " + count + " messages", "Send one message in each request.");
        }
        return Objects.requireNonNull(kept).getFirst().event();
    }

    String place(int number) {
        return body.place(number);
    }

    int bodyBytes() {
        return bodyBytes;
    }

    /** Returns the charged memory that is free for batches. */
    long paidBatchBytes() {
        return longest;
    }

    /** Known after the check. */
    int count() {
        return count;
    }

    /** Returns the memory of all records as objects. Known after the check. */
    long heapBytes() {
        return heapBytes;
    }
}
