package io.hadron.gateway.work;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronException;
import io.hadron.gateway.route.ApiFailure;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.pipeline.TaskLines;
import java.io.IOException;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One item of a settle request.
 *
 * @param taskKey the idempotency key, if the item repeats it
 * @param json the item as it was sent, for forwarding
 */
record Settlement(String ticket, @Nullable String taskKey, Verdict verdict, CharSequence json) {
    private static final JsonFactory TOKENS = new JsonFactory();
    private static final long TOKEN_BYTES = 64;

    /** More would never fit into the node's budget. The body and its text are part of it. */
    private static final long MAX_MEMORY = 29 << 20;

    private static final List<String> VERDICTS =
            List.of(
                    "ack",
                    "outputs",
                    "notices",
                    "reply",
                    "fail",
                    "retryAfter",
                    "later",
                    "unusable",
                    "reject",
                    "extend");

    /**
     * Checks a whole body.
     *
     * @param charge gets the memory that is needed, before it is allocated
     */
    static List<Settlement> parseAll(String body, LongConsumer charge) {
        List<Settlement> settlements = new ArrayList<>();
        for (CharSequence item : split(body, charge)) {
            String place = "item " + (settlements.size() + 1) + ": ";
            try {
                settlements.add(parse(item));
            } catch (IllegalArgumentException e) {
                throw malformed(place + e.getMessage());
            } catch (HadronException e) {
                throw malformed(place + e.fault().message());
            }
        }
        return settlements;
    }

    /** Throws if the item names another task than that of its ticket, which has this key. */
    void checkKey(@Nullable String key) {
        if (taskKey != null && !taskKey.equals(key)) {
            throw new IllegalArgumentException("the idempotencyKey names another task");
        }
    }

    private static List<CharSequence> split(String body, LongConsumer charge) {
        List<CharSequence> items = new ArrayList<>();
        long tokens = 0;
        try (JsonParser parser = TOKENS.createParser(body)) {
            boolean array = parser.nextToken() == JsonToken.START_ARRAY;
            while (array && parser.nextToken() == JsonToken.START_OBJECT) {
                if (items.size() == Tickets.MAX_OPEN) {
                    throw malformed("the body has more than " + Tickets.MAX_OPEN + " items");
                }
                int from = (int) parser.currentLocation().getCharOffset() - 1;
                for (; parser.getParsingContext().getNestingDepth() > 1; tokens++) {
                    parser.nextToken();
                }
                items.add(
                        CharBuffer.wrap(
                                body, from, (int) parser.currentLocation().getCharOffset()));
            }
            if (parser.currentToken() != JsonToken.END_ARRAY || parser.nextToken() != null) {
                throw malformed("the body is not one array of objects");
            }
        } catch (IOException e) {
            throw malformed("the body is not valid JSON at item " + (items.size() + 1));
        }
        // Each item is copied several times on its way to a record, one item at a time.
        long memory =
                TOKEN_BYTES * tokens
                        + 4L * items.stream().mapToInt(CharSequence::length).max().orElse(0);
        if (memory + 3L * body.length() > MAX_MEMORY) {
            throw ApiFailure.tooLarge(
                    "the settlements need too much memory",
                    "Nothing was settled. Send fewer at once, and large values as strings. A result above 4 MiB needs a worker in Java, or hadron pipeline work.");
        }
        charge.accept(memory);
        return items;
    }

    private static Settlement parse(CharSequence json) {
        ObjectNode item = (ObjectNode) TaskLines.parse(json.toString());
        String ticket = Json.text(item, "ticket");
        if (ticket == null || ticket.length() > TicketText.MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "ticket must be the string that receive has returned");
        }
        String taskKey = Json.text(item, "idempotencyKey");
        item.remove(taskKey == null ? List.of("ticket") : List.of("ticket", "idempotencyKey"));
        return new Settlement(ticket, taskKey, verdict(item), json);
    }

    private static Verdict verdict(ObjectNode item) {
        if (VERDICTS.stream().noneMatch(item::hasNonNull)) {
            throw new IllegalArgumentException(
                    "a verdict is missing: " + String.join(", ", VERDICTS));
        }
        if ((item.has("ack") || item.has("reply")) && item.size() > 1) {
            throw new IllegalArgumentException("ack and reply stand alone beside the ticket");
        }
        if (item.has("reply")) {
            return new Verdict.Reply(TaskLines.event("the reply", item.path("reply")));
        }
        if (item.has("ack")) {
            if (!item.path("ack").booleanValue()) {
                throw new IllegalArgumentException(
                        "ack must be true; a failure is fail, retryAfter or reject");
            }
            return new Verdict.Ack();
        }
        TaskLines.Answer answer = TaskLines.answer(item, "");
        return answer.extension() != null
                ? new Verdict.Extend(answer.extension())
                : new Verdict.Result(Objects.requireNonNull(answer.outcome()));
    }

    private static OperationFailure malformed(String problem) {
        return OperationFailure.usage(
                problem,
                "Nothing was settled. Send an array such as [{\"ticket\":\"...\",\"ack\":true}].");
    }
}
