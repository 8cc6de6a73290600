package io.hadron.operations.pipeline;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.Names;
import io.hadron.operations.Json;
import io.hadron.operations.data.Events;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordRow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lines of JSON that a stage's program reads and prints. Failures are {@link
 * IllegalArgumentException}; their message names the mistake.
 */
public final class TaskLines {
    private static final List<String> RESULTS =
            List.of(
                    "outputs",
                    "notices",
                    "fail",
                    "retryAfter",
                    "later",
                    "unusable",
                    "reject",
                    "reason",
                    "extend",
                    "answer",
                    "idempotencyKey");
    private static final int SHOWN = 80;

    private final RecordJson records;
    private final RecordJson largeRecords;

    /**
     * One output line of the handler: a time extension or a result.
     *
     * @param named true if the result repeats the idempotency key of its task
     * @param asks true if the program waits for the answer to its extension
     */
    public record Answer(
            @Nullable Duration extension,
            @Nullable StageOutcome outcome,
            boolean named,
            boolean asks) {
        Answer(StageOutcome outcome, boolean named) {
            this(null, outcome, named, false);
        }
    }

    public TaskLines(boolean jsonValues) {
        this(
                new RecordJson(jsonValues),
                jsonValues ? new RecordJson(true) : RecordJson.forWriting(false));
    }

    private TaskLines(RecordJson records, RecordJson largeRecords) {
        this.records = records;
        this.largeRecords = largeRecords;
    }

    /** For a node, which has little memory: see {@link RecordJson#forWriting}. */
    public static TaskLines forWriting(boolean jsonValues) {
        RecordJson lazy = RecordJson.forWriting(jsonValues);
        return new TaskLines(lazy, lazy);
    }

    /** Large values are not copied, so the line is only good for {@link Json#write}. */
    public TaskLine task(StageTask task) {
        Map<String, Object> inputs = new LinkedHashMap<>();
        task.inputs().forEach((name, input) -> inputs.put(name, record(input)));
        task.inputLists()
                .forEach(
                        (name, list) -> inputs.put(name, list.stream().map(this::record).toList()));
        return new TaskLine(
                task.pipeline(),
                task.stage(),
                task.instance(),
                task.revision(),
                task.declaredOutputs().stream()
                        .map(output ->
                                new TaskLine.Output(
                                        output.name(), output.optional(), output.many()))
                        .toList(),
                task.attempt(),
                task.round(),
                task.idempotencyKey(),
                standing(task),
                record(task.root()),
                inputs,
                task.hasItem() ? task.index() : null,
                task.hasItem() ? record(task.item()) : null,
                cause(task));
    }

    private static TaskLine.@Nullable Cause cause(StageTask task) {
        return task.cause()
                .map(cause ->
                        new TaskLine.Cause(
                                cause.cancelled(),
                                cause.stage(),
                                cause.reason(),
                                task.causeUncertain(),
                                task.causeIdempotencyKey().orElse(null)))
                .orElse(null);
    }

    private RecordRow record(Message message) {
        ByteBuffer value = message.valueBuffer();
        return (value != null && value.remaining() > LargeValues.LARGE ? largeRecords : records)
                .row(message);
    }

    public static TaskLine.Standing standing(StageTask task) {
        return new TaskLine.Standing(task.deadline(), task.cancelling());
    }

    /**
     * Parses one output line of the handler.
     *
     * @param key the idempotency key of the task that the line must answer
     */
    public static Answer answer(String line, String key) {
        return answer(LargeValues.parse(line.startsWith("\uFEFF") ? line.substring(1) : line), key);
    }

    /** As {@link #answer(String, String)}, for a result of {@link #parse}. */
    public static Answer answer(JsonNode node, String key) {
        node.fieldNames()
                .forEachRemaining(name -> {
                    if (!RESULTS.contains(name)) {
                        throw new IllegalArgumentException(
                                "unknown field "
                                        + name
                                        + "; known are "
                                        + String.join(", ", RESULTS));
                    }
                });
        for (String name :
                List.of("fail", "reject", "retryAfter", "later", "unusable", "extend", "reason")) {
            boolean absent = name.equals("reason") ? !node.hasNonNull(name) : !node.has(name);
            if (!absent && !node.path(name).isTextual()) {
                throw new IllegalArgumentException(
                        name + " must be a string; leave the field out if it does not apply");
            }
        }
        if (Stream.of("outputs", "retryAfter", "later", "unusable", "reject", "extend")
                        .filter(node::has)
                        .count()
                > 1) {
            throw new IllegalArgumentException(
                    "a line has only one of outputs, retryAfter, later, unusable, reject and extend");
        }
        if (node.has("fail") && node.size() > (node.has("idempotencyKey") ? 2 : 1)) {
            throw new IllegalArgumentException(
                    "fail stands alone: its text is the reason, and the back-off gives the delay");
        }
        if (node.has("idempotencyKey") && !key.equals(Json.text(node, "idempotencyKey"))) {
            throw new IllegalArgumentException("the program's answer names another task");
        }
        if (node.hasNonNull("reason")
                && Stream.of("outputs", "notices", "retryAfter", "later", "reject", "extend")
                        .noneMatch(node::has)) {
            throw new IllegalArgumentException(
                    "a reason needs retryAfter, later or reject beside it");
        }
        if (node.has("answer") && !(node.has("extend") && node.path("answer").isBoolean())) {
            throw new IllegalArgumentException(
                    "answer is true or false, and needs extend beside it");
        }
        if (node.has("extend")) {
            return new Answer(
                    DurationText.parse(node.path("extend").asText()),
                    null,
                    false,
                    node.path("answer").booleanValue());
        }
        if (node.has("fail")) {
            return new Answer(
                    StageOutcome.retryLater(node.path("fail").asText()),
                    node.has("idempotencyKey"));
        }
        if (node.has("later")) {
            return new Answer(
                    StageOutcome.later(
                            DurationText.parse(node.path("later").asText()),
                            node.path("reason").asText("")),
                    node.has("idempotencyKey"));
        }
        if (node.has("unusable")) {
            return new Answer(
                    StageOutcome.unusable(node.path("unusable").asText()),
                    node.has("idempotencyKey"));
        }
        if (node.has("retryAfter")) {
            return new Answer(
                    new StageOutcome.RetryLater(
                            DurationText.parse(node.path("retryAfter").asText()),
                            node.path("reason").asText("the program asked for a retry")),
                    node.has("idempotencyKey"));
        }
        if (node.has("reject")) {
            return new Answer(
                    StageOutcome.reject(node.path("reject").asText()), node.has("idempotencyKey"));
        }
        try {
            return new Answer(done(node), node.has("idempotencyKey"));
        } catch (IllegalArgumentException | HadronException e) {
            throw new UnusableResult(e);
        }
    }

    static String notAnObject(String line) {
        return "the program printed "
                + Names.quoted(line.substring(0, Math.min(line.length(), SHOWN)))
                + ", which is not a JSON object on one line; other text belongs on standard error";
    }

    /** Parses an object in which no field appears twice. */
    public static JsonNode parse(String line) {
        try {
            JsonNode node = Json.parse(line);
            if (!node.isObject()) {
                throw new IllegalArgumentException(notAnObject(line));
            }
            try (JsonParser parser = Json.parser(line)) {
                refuseDuplicates(parser, parser.nextToken());
            }
            return node;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(notAnObject(line), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The last of two equal names would win in silence. A record's value is the user's data. */
    private static void refuseDuplicates(JsonParser parser, JsonToken start) throws IOException {
        if (start == JsonToken.START_ARRAY) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                refuseDuplicates(parser, parser.currentToken());
            }
        } else if (start == JsonToken.START_OBJECT) {
            Set<String> names = new HashSet<>();
            for (String name = parser.nextFieldName();
                    name != null;
                    name = parser.nextFieldName()) {
                if (!names.add(name)) {
                    throw new IllegalArgumentException(
                            "the field " + Names.quoted(name) + " appears twice");
                }
                JsonToken value = parser.nextToken();
                if (name.equals("value")) {
                    parser.skipChildren();
                } else {
                    refuseDuplicates(parser, value);
                }
            }
        }
    }

    private static StageOutcome done(JsonNode node) {
        if ((node.hasNonNull("outputs") && !node.path("outputs").isObject())
                || (node.hasNonNull("notices") && !node.path("notices").isArray())) {
            throw new IllegalArgumentException(
                    "outputs is an object of names and records, and notices is an array");
        }
        StageOutcome.Done done = StageOutcome.done();
        for (Map.Entry<String, JsonNode> output : node.path("outputs").properties()) {
            done = withOutput(done, output.getKey(), output.getValue());
        }
        for (JsonNode notice : node.path("notices")) {
            if (!notice.path("topic").isTextual()) {
                throw new IllegalArgumentException("a notice is a record with the field topic");
            }
            done =
                    done.notice(
                            notice.path("topic").asText(),
                            event("a notice", ((ObjectNode) notice.deepCopy()).without("topic")));
        }
        return done;
    }

    private static StageOutcome.Done withOutput(
            StageOutcome.Done done, String name, JsonNode output) {
        String what = "the output " + name;
        if (output.isNull()) {
            // A misspelt lookup in a script yields null, which must not choose a branch.
            throw new IllegalArgumentException(
                    what
                            + " must be a record, not null; leave an absent output out, and write an empty list as []");
        }
        if (!output.isArray()) {
            return done.output(name, event(what, output));
        }
        List<Event> list = new ArrayList<>();
        output.forEach(record -> list.add(event(what + "[" + list.size() + "]", record)));
        return done.outputs(name, list);
    }

    /** Converts a record; {@code what} names it in a failure. */
    public static Event event(String what, JsonNode record) {
        if (!record.isObject()) {
            throw new IllegalArgumentException(
                    what + " must be a record, such as {\"value\": \"text\"}");
        }
        try {
            return record.has("type")
                    ? typed((ObjectNode) record)
                    : LargeValues.event((ObjectNode) record);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(what + ": " + e.getMessage(), e);
        }
    }

    private static Event typed(ObjectNode record) {
        ObjectNode rest = Json.object().setAll(record);
        JsonNode type = rest.remove("type");
        if (!type.isTextual() || type.asText().isBlank()) {
            throw new IllegalArgumentException("type must be a string, such as \"order.paid\"");
        }
        Event event = Events.cloudEvent(LargeValues.event(rest), type.asText());
        if (!type.asText().equals(event.type())) {
            throw new IllegalArgumentException("type and the header ce_type differ; keep one");
        }
        return event;
    }
}
