package io.hadron.operations;

import io.hadron.client.HadronException;
import java.util.List;

/**
 * The reason why a request has failed.
 *
 * @param code a stable name for the cause, such as {@code UNKNOWN_STREAM}
 * @param message for people; its words may change
 * @param advice what to do next; may be empty
 * @param outcome DEFINITE = the request had no effect; UNKNOWN = it may have had one
 * @param problems the mistakes in documents, if any
 */
public record ErrorDetails(
        String code,
        String message,
        String advice,
        HadronException.Outcome outcome,
        List<ProblemRow> problems) {

    public static ErrorDetails of(HadronException failure) {
        return new ErrorDetails(
                failure.code().name(),
                failure.fault().message(),
                failure.advice(),
                failure.outcome(),
                ProblemRow.all(failure.fault().problems()));
    }

    /**
     * A failure of the client among the causes gives the code, the outcome and the problems.
     * Without one, the code is the failure's kind.
     */
    public static ErrorDetails of(OperationFailure failure) {
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof HadronException remote) {
                return new ErrorDetails(
                        remote.code().name(),
                        failure.text(),
                        failure.advice(),
                        remote.outcome(),
                        ProblemRow.all(remote.fault().problems()));
            }
        }
        return new ErrorDetails(
                failure.kind().name(),
                failure.text(),
                failure.advice(),
                failure.hadEffect()
                        ? HadronException.Outcome.UNKNOWN
                        : HadronException.Outcome.DEFINITE,
                List.of());
    }

    public ErrorDetails withOutcome(HadronException.Outcome other) {
        return new ErrorDetails(code, message, advice, other, problems);
    }

    public ErrorDetails withProblems(List<ProblemRow> others) {
        return new ErrorDetails(code, message, advice, outcome, others);
    }
}
