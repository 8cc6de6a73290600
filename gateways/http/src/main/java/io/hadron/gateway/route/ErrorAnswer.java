package io.hadron.gateway.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.operations.ErrorJson;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
import io.hadron.server.gateway.BodyRefused;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The status, the body and the headers for a failure. */
record ErrorAnswer(int status, ObjectNode json, Map<String, String> headers) {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorAnswer.class);

    static ErrorAnswer of(Throwable failure) {
        Throwable cause = failure.getCause();
        return switch (failure) {
            case ApiFailure own -> of(own);
            case HadronException remote ->
                    of(status(remote), ErrorJson.of(remote), remote.fault().retryAfter());
            case OperationFailure own -> of(status(own), ErrorJson.of(own), Duration.ZERO);
            case BodyRefused body -> of(refusal(body));
            case CompletionException _, ExecutionException _, UncheckedIOException _
                    when cause != null ->
                    of(cause);
            case InterruptedException _ ->
                    of(
                            HadronException.of(
                                    Fault.of(
                                            ErrorCode.SHUTTING_DOWN,
                                            HadronException.Outcome.UNKNOWN,
                                            "the node is stopping")));
            default -> {
                LOG.error("An HTTP request has failed", failure);
                yield of(
                        HadronException.of(
                                Fault.of(
                                                ErrorCode.INTERNAL,
                                                "unexpected " + failure.getClass().getSimpleName())
                                        .withAdvice(
                                                "Report it, with the entry in the node's log.")));
            }
        };
    }

    private static ErrorAnswer of(ApiFailure failure) {
        ObjectNode json =
                ErrorJson.of(
                        OperationFailure.failed(
                                String.valueOf(failure.getMessage()), failure.advice()));
        json.withObjectProperty("error").put("code", failure.code());
        ErrorAnswer answer = of(failure.status(), json, Duration.ZERO);
        answer.headers.putAll(failure.headers());
        return answer;
    }

    private static ErrorAnswer of(int status, ObjectNode json, Duration retryAfter) {
        Map<String, String> headers = new LinkedHashMap<>();
        // Some HTTP clients repeat any request on Retry-After, which could duplicate records.
        boolean definite = json.at("/error/outcome").asText().equals("DEFINITE");
        if (status == 429 || (status == 503 && definite)) {
            headers.put(
                    "Retry-After",
                    Long.toString(Math.max(1, Math.ceilDiv(retryAfter.toMillis(), 1_000))));
        } else if (status == 401) {
            headers.put("WWW-Authenticate", "Bearer");
        }
        return new ErrorAnswer(status, json, headers);
    }

    private static RuntimeException refusal(BodyRefused body) {
        String message = String.valueOf(body.getMessage());
        return switch (body.status()) {
            case 413 -> ApiFailure.tooLarge(message, body.advice());
            case 429 -> ApiFailure.overloaded(message, body.advice());
            default ->
                    new ApiFailure(body.status(), FailureKind.USAGE.name(), message, body.advice());
        };
    }

    private static int status(OperationFailure failure) {
        if (failure.kind() == FailureKind.FAILED || failure.kind() == FailureKind.UNAVAILABLE) {
            for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
                if (cause instanceof HadronException remote) {
                    return status(remote);
                }
            }
        }
        return status(failure.kind());
    }

    private static int status(FailureKind kind) {
        return switch (kind) {
            case USAGE -> 400;
            case NOT_FOUND -> 404;
            case CONFLICT, FAILED -> 409;
            case UNAVAILABLE -> 503;
        };
    }

    private static int status(HadronException failure) {
        return switch (failure.code()) {
            case UNAUTHORIZED -> 401;
            case RECORD_TOO_LARGE,
                    BATCH_TOO_LARGE,
                    FRAME_TOO_LARGE,
                    TRANSACTION_TOO_LARGE,
                    DECOMPRESSION_LIMIT ->
                    413;
            case OVERLOADED, BACKPRESSURE, TOO_MANY_TRANSACTIONS, TOO_MANY_CHANNELS, GROUP_FULL ->
                    429;
            case TRANSACTION_ENDED, NOT_AVAILABLE_YET, UNKNOWN_METHOD -> 409;
            case ROLLED_BACK ->
                    failure.getCause() instanceof HadronException cause ? status(cause) : 409;
            default -> statusOfType(failure);
        };
    }

    private static int statusOfType(HadronException failure) {
        return switch (failure) {
            case HadronException.Invalid _ -> 400;
            case HadronException.Unauthorized _ -> 403;
            case HadronException.NotFound _, HadronException.OutOfRange _ -> 404;
            case HadronException.Conflict _, HadronException.StaleDelivery _ -> 409;
            case HadronException.InvalidDdl ddl ->
                    FailureKind.of(ddl) == FailureKind.CONFLICT ? 409 : 422;
            case HadronException.Unavailable _,
                    HadronException.TimedOut _,
                    HadronException.Closed _ ->
                    503;
            case HadronException.Defect _ -> 500;
        };
    }

    /**
     * Returns the body with advice for HTTP, and with more fields. A field {@code error} among them
     * amends the error.
     */
    ObjectNode body(Wording wording, @Nullable Route route, ObjectNode more) {
        ObjectNode error = json.withObjectProperty("error").deepCopy();
        if (more.get("error") instanceof ObjectNode amended) {
            error.setAll(amended);
        }
        error.put("message", wording.message(error.path("message").asText(), route));
        Stream.concat(
                        Stream.of(error),
                        error.path("problems").valueStream().map(ObjectNode.class::cast))
                .forEach(part ->
                        part.put("advice", wording.advice(part.path("advice").asText(), route)));
        ObjectNode body = Json.object().putNull("error");
        body.setAll(more);
        return body.set("error", error);
    }
}
