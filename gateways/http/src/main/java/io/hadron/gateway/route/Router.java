package io.hadron.gateway.route;

import io.hadron.client.HadronException;
import io.hadron.gateway.caller.Caller;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Suggestions;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.gateway.HttpExchange;
import io.hadron.server.gateway.MemoryBudget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Leads a request through the guards to its handler, and sends the answer. Thread-safe. */
public final class Router {
    /** HTTP libraries send these bodies with a POST that has none. */
    private static final Set<String> EMPTY_BODIES = Set.of("", "{}", "null");

    private final RouteTable table;
    private final Wording wording;
    private final BrowserGuard guard;
    private final MemoryBudget budget;
    private final Function<HttpExchange, Caller> authenticate;
    private final Pages pages;
    private final Turns turns = new Turns(Duration.ofSeconds(20));

    /** Answers the requests outside {@code /api}. */
    public interface Pages {
        HttpAnswer<?> answer(HttpExchange exchange) throws IOException;
    }

    public Router(
            List<Route> routes,
            Pages pages,
            ServerConfig config,
            MemoryBudget budget,
            Function<HttpExchange, Caller> authenticate) {
        this.table = new RouteTable(routes);
        this.wording = new Wording(List.copyOf(routes));
        this.guard = new BrowserGuard(config);
        this.budget = budget;
        this.authenticate = authenticate;
        this.pages = pages;
    }

    public void serve(HttpExchange exchange) throws IOException {
        Charges charges = new Charges(exchange, budget);
        Rendering unrouted = new Rendering(wording, null, charges, new Notes());
        Target target;
        Route route;
        try {
            guard.checkHost(exchange);
            if (!exchange.target().startsWith("/api")) {
                send(exchange, unrouted.render(pages.answer(exchange)));
                return;
            }
            target = Target.parse(exchange.target());
            if (WebhookHandshake.isAsked(exchange) && table.takesEvents(target)) {
                BrowserGuard.checkSite(exchange);
                send(exchange, unrouted.render(WebhookHandshake.consent()));
                return;
            }
            route = table.find(exchange.method(), target);
            if (!route.is(Route.Trait.CROSS_SITE)) {
                BrowserGuard.checkSite(exchange);
            }
        } catch (RuntimeException e) {
            send(exchange, unrouted.render(HttpAnswer.failure(e)));
            return;
        }
        serve(new Request(exchange, route, target, authenticate, charges), target);
    }

    private void serve(Request request, Target target) throws IOException {
        boolean delivered = false;
        try {
            HttpAnswer<?> answer = answer(request, target);
            if (answer.content() instanceof HttpAnswer.Events(EventFeed feed)) {
                follow(request, answer, feed);
            } else {
                send(request.exchange(), answer);
            }
            delivered = answer.status() < 400;
        } finally {
            request.end(delivered);
        }
    }

    private HttpAnswer<?> answer(Request request, Target target) throws IOException {
        Route route = request.route();
        Rendering rendering = new Rendering(wording, route, request.charges(), request.notes());
        try {
            String caller = route.is(Route.Trait.ANONYMOUS) ? "" : request.caller().id();
            refuseStrayBody(request);
            target.check(route);
            return route.is(Route.Trait.LISTING)
                    ? inTurn(request, caller, rendering)
                    : rendering.render(route.handler().answer(request));
        } catch (Exception e) {
            requireOpen(request);
            Exception failure =
                    e instanceof HadronException.NotFound missing && !request.subjects().isEmpty()
                            ? explain(request, missing)
                            : e;
            return rendering.render(HttpAnswer.failure(failure));
        }
    }

    private HttpAnswer<?> inTurn(Request request, String caller, Rendering rendering)
            throws Exception {
        Route route = request.route();
        String key = caller + " " + request.exchange().target();
        // The body is read first, so that a slow sender holds no turn.
        boolean small =
                route.bodies().isEmpty()
                        ? turns.wasSmall(key)
                        : request.body().length <= Turns.SMALL_BYTES;
        try (Turns.Turn _ = turns.take(request.exchange().team(), route.path(), small)) {
            requireOpen(request);
            HttpAnswer<?> answer = rendering.render(route.handler().answer(request));
            turns.answered(key, request.charges().answered());
            return answer;
        }
    }

    private static void requireOpen(Request request) throws IOException {
        if (!request.exchange().isOpen()) {
            throw new IOException("the client has left");
        }
    }

    /** The search for similar names lists all objects, so a busy node skips it. */
    private RuntimeException explain(Request request, HadronException.NotFound missing) {
        try (Turns.Turn turn = turns.tryLarge(request.exchange().team())) {
            return turn == null
                    ? missing
                    : Suggestions.explain(request, missing, request.subjects());
        }
    }

    /** Otherwise {@code curl -d dryRun=true} would make the real change. */
    private static void refuseStrayBody(Request request) {
        Route route = request.route();
        if (!route.isReading()
                && route.bodies().isEmpty()
                && !EMPTY_BODIES.contains(
                        new String(request.body(), StandardCharsets.UTF_8).strip())) {
            throw OperationFailure.usage(
                    "this route takes no body",
                    "Put the parameters into the address: ?name=value&other=value");
        }
    }

    private void follow(Request request, HttpAnswer<?> answer, EventFeed feed) throws IOException {
        HttpExchange exchange = request.exchange();
        try (feed) {
            // Without the second header, nginx holds events back until its buffer is full.
            answer.header("Content-Type", "text/event-stream; charset=utf-8")
                    .header("X-Accel-Buffering", "no");
            exchange.begin(200, BrowserGuard.protect(answer.headers()));
            if (!isHead(exchange)) {
                new EventStream(exchange, request::checkCaller)
                        .run(
                                feed,
                                System::nanoTime,
                                failure ->
                                        ErrorAnswer.of(failure)
                                                .body(
                                                        failure,
                                                        wording,
                                                        request.route(),
                                                        FailureBody::of));
            }
        }
    }

    private static void send(HttpExchange exchange, HttpAnswer<?> answer) throws IOException {
        if (answer.content() instanceof HttpAnswer.Unbuffered(Object json)) {
            new JsonSending(exchange, answer).send(json);
            return;
        }
        HttpAnswer.Bytes body = (HttpAnswer.Bytes) answer.content();
        var headers = BrowserGuard.protect(answer.header("Content-Type", body.type()).headers());
        if (body.parts().size() == 1) {
            exchange.respond(answer.status(), headers, body.parts().getFirst());
            return;
        }
        exchange.begin(answer.status(), headers);
        if (!isHead(exchange)) {
            for (byte[] part : body.parts()) {
                exchange.send(part);
            }
        }
    }

    private static boolean isHead(HttpExchange exchange) {
        return exchange.method().equals("HEAD");
    }
}
