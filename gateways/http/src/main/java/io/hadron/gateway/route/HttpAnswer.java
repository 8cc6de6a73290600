package io.hadron.gateway.route;

import io.hadron.operations.ErrorDetails;
import io.hadron.operations.ProblemRow;
import io.hadron.operations.Report;
import io.hadron.operations.data.ReceiptRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of a handler.
 *
 * @param <T> the type of its JSON, which the route declares
 */
public final class HttpAnswer<T> {
    sealed interface Content {}

    record Value(Object json) implements Content {}

    record Reported(Report<?> report) implements Content {}

    record Bytes(String type, List<byte[]> parts, boolean needsRoom) implements Content {}

    record Failed(Throwable failure, Function<ErrorDetails, FailureBody> body) implements Content {}

    record Events(EventFeed feed) implements Content {}

    record Unbuffered(Object json) implements Content {}

    private final Content content;
    private final List<Map.Entry<String, String>> headers = new ArrayList<>();
    private int status = 200;
    private boolean unbuffered;

    HttpAnswer(Content content) {
        this.content = content;
    }

    public static <T> HttpAnswer<T> json(T json) {
        return new HttpAnswer<>(new Value(json));
    }

    /**
     * Answers with a report. An incomplete reading has the status 200 and the header {@code
     * Hadron-Shortfall}. A failure, or an incomplete change, is an error with the JSON as its
     * {@code result}.
     */
    public static <T> HttpAnswer<T> report(Report<? extends T> report) {
        return new HttpAnswer<>(new Reported(report));
    }

    public static <T> HttpAnswer<T> bytes(String type, byte[] body) {
        return new HttpAnswer<>(new Bytes(type, List.of(body), true));
    }

    /** Answers with bytes that all requests share, and that take nothing from the memory budget. */
    public static <T> HttpAnswer<T> shared(String type, byte[] body) {
        return new HttpAnswer<>(new Bytes(type, List.of(body), false));
    }

    public static HttpAnswer<Void> redirect(String location) {
        return HttpAnswer.<Void>bytes("text/plain", new byte[0])
                .status(302)
                .header("Location", location);
    }

    /** Answers like a thrown failure. */
    public static <T> HttpAnswer<T> failure(Throwable failure) {
        return new HttpAnswer<>(new Failed(failure, FailureBody::of));
    }

    /** Answers with a failure that has a result, and problems of documents. */
    public static <T> HttpAnswer<T> failure(
            Throwable failure, T result, List<ProblemRow> problems) {
        return new HttpAnswer<>(
                new Failed(
                        failure,
                        error -> new FailureBody(error.withProblems(problems), result, null)));
    }

    /** Answers with the failure of a publish that may have stored some of its records. */
    public static <T> HttpAnswer<T> failure(
            Throwable failure, List<@Nullable ReceiptRow> receipts) {
        return new HttpAnswer<>(
                new Failed(failure, error -> new FailureBody(error, null, receipts)));
    }

    /** Answers with server-sent events. The feed is always closed. */
    public static <T> HttpAnswer<T> events(EventFeed feed) {
        return new HttpAnswer<>(new Events(feed));
    }

    /** Adds a header, also if there is one of that name. */
    public HttpAnswer<T> header(String name, String value) {
        headers.add(Map.entry(name, value));
        return this;
    }

    public HttpAnswer<T> status(int code) {
        status = code;
        return this;
    }

    /**
     * Writes the JSON while it is sent. The handler has charged the data behind it, and the text
     * needs no room.
     */
    public HttpAnswer<T> unbuffered() {
        unbuffered = true;
        return this;
    }

    boolean isUnbuffered() {
        return unbuffered;
    }

    int status() {
        return status;
    }

    Content content() {
        return content;
    }

    List<Map.Entry<String, String>> headers() {
        return headers;
    }
}
