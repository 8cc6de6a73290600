package io.hadron.server.admin;

import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The pages of the admin port. */
final class AdminPages {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String METRICS = "text/plain; version=0.0.4; charset=utf-8";
    private static final String INDEX =
            """
            Hadron admin port

            /health   200 while the process lives
            /ready    200 when the node serves, else 503 and what it waits for
            /metrics  Prometheus text
            """;

    private final Supplier<Readiness> readiness;
    private final Supplier<String> metrics;
    private final PageGuard guard;

    AdminPages(Supplier<Readiness> readiness, Supplier<String> metrics, PageGuard guard) {
        this.readiness = readiness;
        this.metrics = metrics;
        this.guard = guard;
    }

    record Page(HttpResponseStatus status, String type, String body) {
        static Page text(HttpResponseStatus status, String body) {
            return new Page(status, TEXT, body);
        }
    }

    /** Completes with the page that a caller gets instead of one that it may not read. */
    CompletableFuture<Optional<Page>> refusal(String path, String token, String address) {
        return path.equals("/health") || path.equals("/ready")
                ? CompletableFuture.completedFuture(Optional.empty())
                : guard.refusal(token, address)
                        .thenApply(failure -> failure.map(AdminPages::refused));
    }

    private static Page refused(Failure failure) {
        String needs =
                failure.getMessage()
                        + "\nSend the header \"Authorization: Bearer TOKEN\". The token needs the right cluster: view, as in the role viewer.\n";
        if (failure.getCode() == ErrorCode.UNAUTHORIZED.number()) {
            return Page.text(HttpResponseStatus.UNAUTHORIZED, needs);
        }
        return failure.getCode() == ErrorCode.FORBIDDEN.number()
                ? Page.text(HttpResponseStatus.FORBIDDEN, needs)
                : Page.text(
                        HttpResponseStatus.SERVICE_UNAVAILABLE,
                        failure.getMessage() + "\n" + failure.getAdvice() + "\n");
    }

    Page get(String path) {
        return switch (path) {
            case "/" -> Page.text(HttpResponseStatus.OK, INDEX);
            case "/health" -> Page.text(HttpResponseStatus.OK, "ok\n");
            case "/ready" -> ready();
            case "/metrics" -> new Page(HttpResponseStatus.OK, METRICS, metrics.get());
            default ->
                    Page.text(
                            HttpResponseStatus.NOT_FOUND,
                            "no such page; the pages are / /health /ready /metrics\n");
        };
    }

    private Page ready() {
        Readiness now = readiness.get();
        return now.ready()
                ? Page.text(
                        HttpResponseStatus.OK,
                        now.reason().isEmpty()
                                ? "ready\n"
                                : "ready\nwarning: " + now.reason() + "\n")
                : Page.text(
                        HttpResponseStatus.SERVICE_UNAVAILABLE,
                        "not ready: " + now.reason() + "\n");
    }
}
