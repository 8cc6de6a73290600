package io.hadron.gateway.route;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.operations.ErrorDetails;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.ProblemRow;
import io.hadron.proto.ErrorCode;
import io.hadron.server.gateway.BodyRefused;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The status, the body and the headers for a failure. */
record ErrorAnswer(int status, ErrorDetails details, Map<String, String> headers) {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorAnswer.class);

    static ErrorAnswer of(Throwable failure) {
        Throwable cause = failure.getCause();
        return switch (failure) {
            case ApiFailure own -> of(own);
            case HadronException remote ->
                    of(status(remote), ErrorDetails.of(remote), remote.fault().retryAfter());
            case OperationFailure own -> of(status(own), ErrorDetails.of(own), Duration.ZERO);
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
        ErrorDetails details =
                new ErrorDetails(
                        failure.code(),
                        String.valueOf(failure.getMessage()),
                        failure.advice(),
                        HadronException.Outcome.DEFINITE,
                        List.of());
        ErrorAnswer answer = of(failure.status(), details, Duration.ZERO);
        answer.headers.putAll(failure.headers());
        return answer;
    }

    private static ErrorAnswer of(int status, ErrorDetails details, Duration retryAfter) {
        Map<String, String> headers = new LinkedHashMap<>();
        // Some HTTP clients repeat any request on Retry-After, which could duplicate records.
        boolean definite = details.outcome() == HadronException.Outcome.DEFINITE;
        if (status == 429 || (status == 503 && definite)) {
            headers.put(
                    "Retry-After",
                    Long.toString(Math.max(1, Math.ceilDiv(retryAfter.toMillis(), 1_000))));
        } else if (status == 401) {
            headers.put("WWW-Authenticate", "Bearer");
        }
        return new ErrorAnswer(status, details, headers);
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

    /** Returns the body in the given form, with advice for HTTP. */
    FailureBody body(
            Throwable failure,
            Wording wording,
            @Nullable Route route,
            Function<ErrorDetails, FailureBody> form) {
        FailureBody body = form.apply(details);
        ErrorDetails error = body.error();
        List<ProblemRow> problems =
                error.problems().stream()
                        .map(problem -> problem.withAdvice(wording.advice(problem.advice(), route)))
                        .toList();
        return new FailureBody(
                new ErrorDetails(
                        error.code(),
                        wording.message(error.message(), route),
                        wording.advice(failure, error.advice(), route),
                        error.outcome(),
                        problems),
                body.result(),
                body.receipts());
    }
}
