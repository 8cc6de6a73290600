package io.hadron.gateway.route;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.proto.ErrorCode;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns the JSON of an answer into bytes that are charged to the budget. A slow reader then holds
 * only those.
 */
final class Rendering {
    private static final int PART_BYTES = 96 << 10;

    /** The place of the text of an answer. */
    private enum Room {
        CHARGED,
        FREE,
        NONE
    }

    private final Wording wording;
    private final @Nullable Route route;
    private final Charges charges;
    private final Notes notes;

    /** The route is null for a request that has none. */
    Rendering(Wording wording, @Nullable Route route, Charges charges, Notes notes) {
        this.wording = wording;
        this.route = route;
        this.charges = charges;
        this.notes = notes;
    }

    /** Returns an answer of bytes or of events. */
    Answer render(Answer answer) throws IOException {
        Answer result;
        try {
            result = content(answer);
            result.headers().addAll(answer.headers());
        } catch (ApiFailure noRoom) {
            result = failure(lost(noRoom), Json.object(), Room.FREE);
        }
        return notes.isEmpty()
                ? result
                : result.header("Hadron-Notes", notes.header(note -> wording.advice(note, route)));
    }

    private Answer content(Answer answer) throws IOException {
        Room room = answer.isUnbuffered() ? Room.NONE : Room.CHARGED;
        return switch (answer.content()) {
            case Answer.Tree(JsonNode json) -> json(json, room).status(answer.status());
            case Answer.Reported(JsonNode json, Report<?> report) -> report(json, report);
            case Answer.Failed(Throwable failure, ObjectNode more) -> failure(failure, more, room);
            case Answer.Unbuffered json -> new Answer(json).status(answer.status());
            case Answer.Events events -> new Answer(events);
            case Answer.Bytes bytes -> {
                // The console's files are shared between requests.
                if (route != null && bytes.needsRoom()) {
                    bytes.parts().forEach(part -> charges.answer(part.length));
                }
                yield new Answer(bytes).status(answer.status());
            }
        };
    }

    private boolean isReading() {
        return route == null || route.isReading();
    }

    /** A 429 would tell the caller that nothing has happened. */
    private RuntimeException lost(ApiFailure noRoom) {
        return isReading()
                ? noRoom
                : HadronException.of(
                        Fault.of(
                                        ErrorCode.UNAVAILABLE,
                                        HadronException.Outcome.UNKNOWN,
                                        "the request has run, but the node has no memory for its answer")
                                .withAdvice("Check its effect before you repeat it."));
    }

    private Answer report(JsonNode json, Report<?> report) throws IOException {
        report.notes().forEach(notes::add);
        FailureKind shortfall = report.shortfall();
        if (shortfall == null) {
            return json(json, Room.CHARGED);
        }
        ObjectNode more = Json.object().set("result", json);
        RuntimeException failure = report.failure();
        if (failure == null) {
            if (isReading()) {
                return json(json, Room.CHARGED).header("Hadron-Shortfall", shortfall.name());
            }
            failure =
                    new OperationFailure(
                            shortfall,
                            "the request has succeeded only in part",
                            report.notes().isEmpty()
                                    ? "See the field result."
                                    : report.notes().getLast());
            more.putObject("error").put("outcome", HadronException.Outcome.UNKNOWN.name());
        }
        return failure(failure, more, Room.CHARGED).header("Hadron-Shortfall", shortfall.name());
    }

    private Answer failure(Throwable failure, ObjectNode more, Room room) throws IOException {
        ErrorAnswer error = ErrorAnswer.of(failure);
        Answer answer = json(error.body(wording, route, more), room).status(error.status());
        error.headers().forEach(answer::header);
        if (!more.isEmpty()) {
            // A part has taken effect, so no library may repeat the request by itself.
            answer.headers().removeIf(header -> header.getKey().equals("Retry-After"));
        }
        return answer;
    }

    private Answer json(JsonNode json, Room room) throws IOException {
        if (room == Room.NONE) {
            return new Answer(new Answer.Unbuffered(json));
        }
        List<byte[]> parts = new ArrayList<>();
        OutputStream out =
                new PartStream(
                        PART_BYTES,
                        part -> {
                            if (room == Room.CHARGED) {
                                charges.answer(part.length);
                            }
                            parts.add(part);
                        });
        try {
            Json.write(json, out);
        } catch (JsonProcessingException e) {
            if (e.getCause() instanceof ApiFailure noRoom) {
                throw noRoom;
            }
            throw e;
        }
        out.write('\n');
        out.flush();
        return new Answer(new Answer.Bytes("application/json", parts, false));
    }
}
