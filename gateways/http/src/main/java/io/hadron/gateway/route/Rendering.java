package io.hadron.gateway.route;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.operations.ErrorDetails;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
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
    HttpAnswer<?> render(HttpAnswer<?> answer) throws IOException {
        HttpAnswer<?> result;
        try {
            result = content(answer);
            result.headers().addAll(answer.headers());
        } catch (ApiFailure noRoom) {
            result = failure(lost(noRoom), FailureBody::of, Room.FREE);
        }
        return notes.isEmpty()
                ? result
                : result.header("Hadron-Notes", notes.header(note -> wording.advice(note, route)));
    }

    private HttpAnswer<?> content(HttpAnswer<?> answer) throws IOException {
        Room room = answer.isUnbuffered() ? Room.NONE : Room.CHARGED;
        return switch (answer.content()) {
            case HttpAnswer.Value(Object json) -> json(json, room).status(answer.status());
            case HttpAnswer.Reported(Report<?> report) -> report(report);
            case HttpAnswer.Failed(Throwable failure, var form) -> failure(failure, form, room);
            case HttpAnswer.Unbuffered json -> new HttpAnswer<>(json).status(answer.status());
            case HttpAnswer.Events events -> new HttpAnswer<>(events);
            case HttpAnswer.Bytes bytes -> {
                // The console's files are shared between requests.
                if (route != null && bytes.needsRoom()) {
                    bytes.parts().forEach(part -> charges.answer(part.length));
                }
                yield new HttpAnswer<>(bytes).status(answer.status());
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

    private HttpAnswer<?> report(Report<?> report) throws IOException {
        report.notes().forEach(notes::add);
        Object json = report.json();
        FailureKind shortfall = report.shortfall();
        if (shortfall == null) {
            return json(json, Room.CHARGED);
        }

        RuntimeException failure = report.failure();
        HttpAnswer<?> answer;
        if (failure != null) {
            answer = failure(failure, error -> new FailureBody(error, json, null), Room.CHARGED);
        } else if (isReading()) {
            answer = json(json, Room.CHARGED);
        } else {
            String advice =
                    report.notes().isEmpty() ? "See the field result." : report.notes().getLast();
            answer =
                    failure(
                            new OperationFailure(
                                    shortfall, "the request has succeeded only in part", advice),
                            error ->
                                    new FailureBody(
                                            error.withOutcome(HadronException.Outcome.UNKNOWN),
                                            json,
                                            null),
                            Room.CHARGED);
        }
        return answer.header("Hadron-Shortfall", shortfall.name());
    }

    private HttpAnswer<?> failure(
            Throwable failure, Function<ErrorDetails, FailureBody> form, Room room)
            throws IOException {
        ErrorAnswer error = ErrorAnswer.of(failure);
        FailureBody body = error.body(failure, wording, route, form);
        HttpAnswer<?> answer = json(body, room).status(error.status());
        error.headers().forEach(answer::header);
        FailureCause why = HttpAdvice.causeOf(failure);
        if (why != FailureCause.NONE) {
            answer.header("Hadron-Cause", why.name());
        }
        if (body.isPartial()) {
            // A part has taken effect, so no library may repeat the request by itself.
            answer.headers().removeIf(header -> header.getKey().equals("Retry-After"));
        }
        return answer;
    }

    private HttpAnswer<?> json(Object json, Room room) throws IOException {
        if (room == Room.NONE) {
            return new HttpAnswer<>(new HttpAnswer.Unbuffered(json));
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
        return new HttpAnswer<>(new HttpAnswer.Bytes("application/json", parts, false));
    }
}
