package io.hadron.links;

import io.hadron.client.HadronException;
import io.hadron.core.mirror.CopyInput.Barred;
import io.hadron.core.mirror.CopyState;
import io.hadron.links.kafka.KafkaProblem;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Maps the errors of a source to the states of a mirror. */
final class SourceErrors {
    /** Another cluster chooses the text, and a status has one for each partition. */
    private static final int LONGEST_PROBLEM = 400;

    private SourceErrors() {}

    static Barred of(Throwable failure) {
        if ((failure instanceof CompletionException || failure instanceof ExecutionException)
                && failure.getCause() != null) {
            return of(failure.getCause());
        }
        if (failure instanceof KafkaProblem problem) {
            return new Barred(problem.state(), cut(problem.text()));
        }
        if (!(failure instanceof HadronException error)) {
            return new Barred(
                    CopyState.UNREACHABLE,
                    failure instanceof TimeoutException
                            ? "the source has not answered in time"
                            : cut(failure.toString()));
        }
        String text = cut(error.fault().message());
        return switch (error.code()) {
            case COPY_DIVERGED -> new Barred(CopyState.DIVERGED, text);
            case COPY_STALE -> new Barred(CopyState.STALE, text);
            case UNKNOWN_METHOD, NOT_AVAILABLE_YET ->
                    new Barred(
                            CopyState.REFUSED,
                            "the source is too old for links: update its nodes, and run hadron cluster upgrade there");
            case TOO_MANY_CHANNELS ->
                    new Barred(
                            CopyState.REFUSED,
                            text
                                    + ": raise limits.maxChannels at the source, or use a second link");
            // Only the source's newest metadata may stop the copy for these.
            case UNKNOWN_STREAM, WRONG_CLUSTER, CANCELLED ->
                    new Barred(CopyState.UNREACHABLE, text);
            case null, default ->
                    new Barred(isRefusal(error) ? CopyState.REFUSED : CopyState.UNREACHABLE, text);
        };
    }

    /** A running client wraps a refused certificate in a retryable error. */
    private static boolean isRefusal(HadronException error) {
        return !error.retryable() || error.getCause() instanceof HadronException.Unauthorized;
    }

    static String cut(String text) {
        String line =
                text.length() <= LONGEST_PROBLEM
                        ? text
                        : text.substring(0, LONGEST_PROBLEM - 3) + "...";
        return line.replaceAll("\\p{Cc}", " ");
    }
}
