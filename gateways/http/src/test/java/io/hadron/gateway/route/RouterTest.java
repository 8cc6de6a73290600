package io.hadron.gateway.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.control.share.Team;
import io.hadron.gateway.Reply;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.Report;
import io.hadron.proto.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouterTest {
    private static final Param<String> KEY = Param.text("key", "A key.").required();
    private static final Route ECHO =
            Route.post("/things/{namespace}/{name}", "")
                    .anonymous()
                    .params(
                            KEY,
                            Param.flag("dryRun", ""),
                            Param.integer("max", 1, 10, ""),
                            Param.duration("wait", Duration.ofMinutes(1), ""))
                    .answers(
                            Object.class,
                            request ->
                                    HttpAnswer.json(
                                            Json.array()
                                                    .add(request.path("name"))
                                                    .add(request.get(KEY))));

    private final FakeExchange get = new FakeExchange("GET /api/v1/it");
    private final FakeExchange post = new FakeExchange("POST /api/v1/it");

    private static Reply ask(FakeExchange exchange, Route.Answering<Object> handler)
            throws IOException {
        return exchange.to(
                Route.get("/it", "").anonymous().answers(Object.class, handler),
                Route.post("/it", "")
                        .anonymous()
                        .body("application/json", "")
                        .answers(Object.class, handler));
    }

    private static Route.Answering<Object> large(int bytes) {
        return _ -> HttpAnswer.json(Json.array().add("x".repeat(bytes)));
    }

    @Test
    void pathAndQueryAreDecoded() throws IOException {
        JsonNode echo =
                new FakeExchange("POST /api/v1/things/a/b%2F+?key=a=%C3%A4+%2B;").to(ECHO).ok();

        assertThat(Json.texts(echo)).containsExactly("b/+", "a=ä +;");
    }

    @ParameterizedTest
    @CsvSource({
        "max=1, key is missing",
        "key=a&key=b, more than once",
        "key=a&dry-run=true, Did you mean dryRun?",
        "key=a&dryRun, true or false",
        "key=a&max=11, from 1 to 10",
        "key=a&max=99999999999999999999, from 1 to 10",
        "key=a&wait=61s, longer than 1m",
        "key=100%, %25",
        "key=%ff, UTF-8"
    })
    void wrongParametersAreRefused(String query, String text) throws IOException {
        assertThat(
                        new FakeExchange("POST /api/v1/things/a/b?" + query)
                                .to(ECHO)
                                .error(400)
                                .toString())
                .contains(text);
    }

    @Test
    void parametersInTheBodyAreNotIgnored() throws IOException {
        FakeExchange exchange = new FakeExchange("POST /api/v1/things/a/b?key=a");
        exchange.body = "dryRun=true";

        assertThat(exchange.to(ECHO).error(400).toString()).contains("takes no body");
    }

    @Test
    void aWrongPathOrMethodGetsTheRightOne() throws IOException {
        assertThat(new FakeExchange("POST /api/v1/things/b").to(ECHO).error(404).toString())
                .contains("/api/v1/things/default/b");

        Reply reply = ask(new FakeExchange("OPTIONS /api/v1/it"), large(1));
        reply.error(405);
        assertThat(reply.header("Allow")).isEqualTo("GET, HEAD, POST");
    }

    @Test
    void aLiteralWinsOverAVariable() throws IOException {
        get.to(
                        Route.get("/{any}", "").answers(Object.class, large(1)),
                        Route.get("/it", "").anonymous().answers(Object.class, large(1)))
                .ok();
    }

    @Test
    void theBodyOfAStrangerIsNotRead() throws IOException {
        Reply reply =
                post.to(
                        Route.post("/it", "")
                                .body("*/*", "")
                                .listing()
                                .answers(Object.class, request -> HttpAnswer.json(request.json())));

        reply.error(401);
        assertThat(reply.header("WWW-Authenticate")).isEqualTo("Bearer");
        assertThat(post.bodyWasRead).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "INVALID_NAME, 400, ''",
        "UNAUTHORIZED, 401, ''",
        "FORBIDDEN, 403, ''",
        "UNKNOWN_STREAM, 404, ''",
        "IN_USE, 409, ''",
        "RECORD_TOO_LARGE, 413, ''",
        "INVALID_DDL, 422, ''",
        "OVERLOADED, 429, 1",
        "UNAVAILABLE, 503, 1",
        "TIMEOUT, 503, ''",
        "INTERNAL, 500, ''"
    })
    void codesHaveStatuses(ErrorCode code, int status, String retryAfter) throws IOException {
        Reply reply =
                ask(
                        get,
                        _ -> {
                            throw HadronException.of(Fault.of(code, "no"));
                        });

        assertThat(reply.error(status).path("code").asText()).isEqualTo(code.name());
        assertThat(reply.header("Retry-After")).isEqualTo(retryAfter);
    }

    @Test
    void aShortfallMarksAReadingAndFailsAChange() throws IOException {
        var report =
                Report.of(Json.object().put("done", 1), List.of("node ä\r\nis silent"))
                        .withShortfallIf(true, FailureKind.UNAVAILABLE);

        Reply read = ask(get, _ -> HttpAnswer.report(report));
        assertThat(read.ok()).isEqualTo(report.json());
        assertThat(read.header("Hadron-Shortfall")).isEqualTo("UNAVAILABLE");
        assertThat(read.header("Hadron-Notes")).matches("[ -~]+");
        assertThat(read.notes()).isEqualTo(report.notes());

        Reply change = ask(post, _ -> HttpAnswer.report(report));
        assertThat(change.error(503).path("outcome").asText()).isEqualTo("UNKNOWN");
        assertThat(change.json().path("result")).isEqualTo(report.json());
    }

    @Test
    void notesFitIntoTheHeadersOfAProxy() throws IOException {
        Reply reply =
                ask(
                        get,
                        _ ->
                                HttpAnswer.report(
                                        Report.of(
                                                List.of(),
                                                Collections.nCopies(500, "x".repeat(900)))));

        assertThat(reply.notes()).hasSize(4).endsWith("Notes left out: 497");
    }

    @Test
    void anAnswerIsCharged() throws IOException {
        assertThat(ask(get, large(300_000)).ok().get(0).asText()).hasSize(300_000);
        assertThat(get.budget.used()).isBetween(290_000L, 310_000L);
    }

    @Test
    void anAnswerThatCanNeverFitIsTooLarge() throws IOException {
        ask(get, large(2 << 20)).error(413);
    }

    @Test
    void onlyAReadingWithoutRoomIsSafeToRepeat() throws IOException {
        assertThat(get.tryReserve(900_000) && post.tryReserve(900_000)).isTrue();

        ask(get, large(300_000)).error(429);
        assertThat(ask(post, large(300_000)).error(503).path("outcome").asText())
                .isEqualTo("UNKNOWN");
    }

    @Test
    void aTreeIsChargedBeforeItIsBuilt() throws IOException {
        post.body = "[" + "{},".repeat(20_000) + "{}]";

        ask(post, request -> HttpAnswer.json(request.json())).error(413);
    }

    @Test
    void largeListingsTakeTurnsAndSmallOnesPass() throws InterruptedException {
        Turns turns = new Turns(Duration.ZERO);
        turns.answered("few", 100);
        turns.answered("grown", 100);
        turns.answered("grown", 1 << 20);

        try (var _ = turns.take(Team.UNLIMITED, "/a", turns.wasSmall("new"))) {
            assertThatThrownBy(() -> turns.take(Team.UNLIMITED, "/a", turns.wasSmall("grown")))
                    .isInstanceOf(ApiFailure.class);
            turns.take(Team.UNLIMITED, "/a", turns.wasSmall("few")).close();
            for (String route : List.of("/b", "/c", "/d")) {
                var _ = turns.take(Team.UNLIMITED, route, false);
            }
            assertThatThrownBy(() -> turns.take(Team.UNLIMITED, "/e", false))
                    .isInstanceOf(ApiFailure.class);
        }
        turns.take(Team.UNLIMITED, "/e", false).close();
    }
}
