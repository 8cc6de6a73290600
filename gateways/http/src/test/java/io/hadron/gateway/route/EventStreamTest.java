package io.hadron.gateway.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.gateway.Reply;
import io.hadron.operations.Json;
import io.hadron.proto.ErrorCode;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class EventStreamTest {
    private final FakeExchange exchange = new FakeExchange("GET /api/v1/events");
    private int pumps;
    private boolean closed;

    private interface Step {
        void write(EventStream out) throws IOException;
    }

    private EventFeed feed(Step step) {
        return new EventFeed() {
            @Override
            public boolean pump(EventStream out) throws IOException {
                pumps++;
                step.write(out);
                return true;
            }

            @Override
            public void close() {
                closed = true;
            }
        };
    }

    private Route route(Step step) {
        return Route.get("/events", "")
                .anonymous()
                .answers(Object.class, _ -> HttpAnswer.events(feed(step)));
    }

    @Test
    void aFailureEndsTheStream() throws IOException {
        Reply reply =
                exchange.to(
                        route(out -> {
                            out.id("0");
                            out.data("1", Json.array().add("a\n\nid: 9"));
                            throw HadronException.of(Fault.of(ErrorCode.UNKNOWN_STREAM, "gone"));
                        }));

        assertThat(reply.text())
                .startsWith(
                        "id: 0\n\nid: 1\ndata: [\"a\\n\\nid: 9\"]\n\nevent: failure\ndata: {\"error\":")
                .contains("UNKNOWN_STREAM")
                .endsWith("\n\n");
        assertThat(closed).isTrue();
    }

    @Test
    void aCommentComesEveryFifteenSecondsUntilTheClientLeaves() throws IOException {
        new EventStream(exchange, () -> {})
                .run(
                        feed(_ -> exchange.open = pumps < 44),
                        () -> TimeUnit.SECONDS.toNanos(pumps),
                        failure -> FailureBody.of(ErrorAnswer.of(failure).details()));

        assertThat(exchange.reply().text()).isEqualTo(": alive\n\n".repeat(2));
    }

    @Test
    void aRevocationEndsAQuietStreamAtOnce() throws IOException {
        Runnable check =
                () -> {
                    if (pumps >= 3) {
                        throw HadronException.of(Fault.of(ErrorCode.UNAUTHORIZED, "revoked"));
                    }
                };
        new EventStream(exchange, check)
                .run(
                        feed(_ -> exchange.open = pumps < 9),
                        () -> 0,
                        failure -> FailureBody.of(ErrorAnswer.of(failure).details()));

        assertThat(exchange.reply().text()).startsWith("event: failure").contains("revoked");
        assertThat(pumps).isEqualTo(3);
    }

    @Test
    void headSendsNoEvents() throws IOException {
        Reply reply =
                new FakeExchange("HEAD /api/v1/events")
                        .to(
                                route(_ -> {
                                    throw new IOException();
                                }));

        assertThat(reply.header("Content-Type")).startsWith("text/event-stream");
        assertThat(closed).isTrue();
    }
}
