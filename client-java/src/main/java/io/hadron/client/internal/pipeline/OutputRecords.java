package io.hadron.client.internal.pipeline;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageTask;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.SingleRecords;
import io.hadron.client.internal.publish.RecordRules;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.wire.OutputTarget;
import io.hadron.proto.wire.TaskShape;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;

/**
 * Turns the outputs of a pipeline's tasks into records, by the rules of a publisher. The node
 * checks their sizes. Thread-safe.
 */
final class OutputRecords {
    static final int SINGLE = -1;

    static final List<String> TRACE_HEADERS =
            List.of("traceparent", "tracestate", "ce_traceparent", "ce_tracestate");
    private static final int CLUSTER_DIGITS = 8;

    /** W3C Trace Context lets a longer state be dropped. */
    private static final int KEPT_TRACE_BYTES = 512;

    private final Lane lane;
    private final Map<String, RecordRules> rules;

    /** Ends each id. Offsets begin again in a stream that is created again, or in a new cluster. */
    private final String life;

    /** The key that the leader has given the task; empty = none. */
    private final String key;

    OutputRecords(Lane lane, long pipeline, String cluster) {
        this.lane = lane;
        this.rules = new ConcurrentHashMap<>();
        this.key = "";
        this.life =
                "@"
                        + pipeline
                        + "."
                        + cluster.substring(0, Math.min(cluster.length(), CLUSTER_DIGITS));
    }

    private OutputRecords(OutputRecords shared, String key) {
        this.lane = shared.lane;
        this.rules = shared.rules;
        this.life = shared.life;
        this.key = key;
    }

    /**
     * Returns a writer whose ids follow from a task's key, so that they are equal in all clusters.
     */
    OutputRecords withKey(String sent) {
        return new OutputRecords(this, sent);
    }

    /** Older nodes name no targets, and an undeclared output has none. */
    static OutputTarget target(TaskShape shape, int output) {
        return output >= 0 && output < shape.getTargetsCount()
                ? shape.getTargets(output)
                : OutputTarget.getDefaultInstance();
    }

    /**
     * Returns a record of an output as a batch, or throws the error that a publisher would get.
     *
     * @param position in the output's list, or {@link #SINGLE}
     */
    ByteBuffer write(StageTask task, TaskShape shape, String output, int position, Event given) {
        OutputTarget target = target(shape, shape.getOutputsList().indexOf(output));
        RecordRules stream =
                rules.computeIfAbsent(
                        target.getStream().isEmpty() ? "the output " + output : target.getStream(),
                        name -> new RecordRules(name, lane));
        Event event = traced(given.asCloudEvent(), task.root());
        List<RecordHeader> headers =
                stream.headersOf(
                        event,
                        () -> id(task, output, position),
                        event.type() == null ? "" : "/" + task.pipeline() + "/" + task.stage());
        long timestamp = stream.timeOf(event, target.getRetentionMs(), target.getHasHolders());
        return SingleRecords.write(timestamp, event, headers);
    }

    /**
     * An OutTable stream drops repeated ids, so each item and each record of a list has its own.
     */
    private String id(StageTask task, String output, int position) {
        String stage = task.hasItem() ? task.stage() + "/" + task.index() : task.stage();
        String record = position == SINGLE ? output : output + "/" + position;
        if (key.isEmpty()) {
            return task.instance() + "/" + stage + "." + record + life;
        }
        // The key is PIPELINE@ID/REST. The checksum tells apart the pipelines of one input.
        int at = key.indexOf('@');
        int rest = key.indexOf('/', at);
        CRC32C pipeline = new CRC32C();
        pipeline.update(task.pipeline().getBytes(StandardCharsets.UTF_8));
        return key.substring(rest + 1)
                + "."
                + record
                + key.substring(at, rest)
                + "."
                + HexFormat.of().toHexDigits((int) pipeline.getValue());
    }

    /** Returns a small message with only the headers that outputs inherit from this event. */
    static Message traceOf(Message root) {
        List<RecordHeader> trace =
                root.headers().stream()
                        .filter(header ->
                                TRACE_HEADERS.contains(header.key())
                                        && header.value() != null
                                        && header.value().length <= KEPT_TRACE_BYTES)
                        .limit(TRACE_HEADERS.size())
                        .toList();
        return SingleRecords.read(
                SingleRecords.write(0, Event.record(null, ""), trace),
                root.stream(),
                root.partition(),
                root.offset());
    }

    /** Gives an event without a trace the trace of its instance. */
    private static Event traced(Event event, Message root) {
        for (RecordHeader header : event.headers()) {
            if (TRACE_HEADERS.contains(header.key())) {
                return event;
            }
        }
        Event traced = event;
        for (RecordHeader header : root.headers()) {
            if (TRACE_HEADERS.contains(header.key())) {
                traced = traced.header(header.key(), header.value());
            }
        }
        return traced;
    }
}
