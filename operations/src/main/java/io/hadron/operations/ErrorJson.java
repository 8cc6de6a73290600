package io.hadron.operations;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronException;
import io.hadron.client.Problem;
import java.util.List;

/**
 * Failures as JSON: an object {@code error} with the fields {@code code, message, advice, outcome,
 * problems}.
 */
public final class ErrorJson {

    private ErrorJson() {}

    public static ObjectNode of(HadronException failure) {
        return json(
                failure.code().name(),
                failure.fault().message(),
                failure.advice(),
                failure.outcome(),
                failure.fault().problems());
    }

    /**
     * A failure of the client among the causes gives the code, the outcome and the problems.
     * Without one, the code is the failure's kind.
     */
    public static ObjectNode of(OperationFailure failure) {
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof HadronException remote) {
                return json(
                        remote.code().name(),
                        failure.text(),
                        failure.advice(),
                        remote.outcome(),
                        remote.fault().problems());
            }
        }
        return json(
                failure.kind().name(),
                failure.text(),
                failure.advice(),
                HadronException.Outcome.DEFINITE,
                List.of());
    }

    private static ObjectNode json(
            String code,
            String message,
            String advice,
            HadronException.Outcome outcome,
            List<Problem> problems) {
        ObjectNode root = Json.object();
        root.putObject("error")
                .put("code", code)
                .put("message", message)
                .put("advice", advice)
                .put("outcome", outcome.name())
                .set("problems", Problems.json(problems));
        return root;
    }
}
