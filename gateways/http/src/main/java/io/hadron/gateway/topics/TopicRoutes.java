package io.hadron.gateway.topics;

import io.hadron.client.Event;
import io.hadron.client.TopicMessage;
import io.hadron.gateway.records.ReadBuffers;
import io.hadron.gateway.records.ReadRoutes;
import io.hadron.gateway.records.Upload;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.topic.TopicRow;
import io.hadron.server.gateway.MemoryBudget;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Publishes to topics, sends requests, and listens. */
public final class TopicRoutes {
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final int LISTENER_BYTES = 12 << 10;
    private static final int BACKLOG_BYTES = 2 << 20;
    private static final String BODY =
            "The value of one message, or one record in any form that a stream takes.";

    private static final Param<String> QUEUE =
            Param.text("queue", "Shares the messages with the other listeners of this queue.");
    private static final Param<Long> COUNT =
            Param.number("count", 1, Long.MAX_VALUE, "Ends after this many messages.");

    private final MemoryBudget budget;

    public TopicRoutes(MemoryBudget budget) {
        this.budget = budget;
    }

    public List<Route> routes() {
        return List.of(
                withMessage(
                                Route.post(
                                        "/topics/{topic}",
                                        "Publishes a message to the present listeners."))
                        .command("topic pub")
                        .answers(TopicReceipt.class, TopicRoutes::publish),
                withMessage(
                                Route.post(
                                        "/topics/{topic}/request",
                                        "Sends a request, and returns its reply."))
                        .command("topic request")
                        .answers(TopicRow.class, TopicRoutes::request),
                Route.get(
                                "/topics/{topic}",
                                "Streams the messages of a topic or a pattern as server-sent events.")
                        .command("topic sub")
                        .params(QUEUE, COUNT, ReadRoutes.JSON_VALUES)
                        .alsoAnswers("text/event-stream")
                        .answersNoJson(this::listen));
    }

    private static Route.Builder withMessage(Route.Builder route) {
        return route.params(Upload.KEY, Upload.HEADER, Upload.TYPE)
                .body("*/*", BODY)
                .maxBody(MAX_BODY_BYTES);
    }

    private static HttpAnswer<TopicReceipt> publish(Request request) {
        String topic = request.path("topic");
        request.client().topics().send(topic, new Upload(request, request::charge).single());
        return HttpAnswer.json(new TopicReceipt(topic, 1));
    }

    private static HttpAnswer<TopicRow> request(Request request) {

        Event event = new Upload(request, request::charge).single();
        CompletableFuture<TopicMessage> reply =
                request.client()
                        .topics()
                        .requestAsync(request.path("topic"), event, request.timeout());
        request.exchange().onClose(() -> reply.cancel(false));
        return HttpAnswer.json(TopicRow.of(reply.join(), RecordJson.forWriting(false)));
    }

    private HttpAnswer<Void> listen(Request request) {
        request.charge(LISTENER_BYTES);
        ReadBuffers memory =
                ReadBuffers.ofEventStream(budget.open(request.exchange().team()), BACKLOG_BYTES);
        request.afterAnswer(_ -> memory.close());
        // A member of a queue takes messages from the others, and HEAD would throw them away.
        String queue = request.exchange().method().equals("HEAD") ? null : request.find(QUEUE);
        return HttpAnswer.events(
                new TopicFeed(
                        handler ->
                                request.client()
                                        .topics()
                                        .subscribe(request.path("topic"), queue, memory, handler),
                        RecordJson.forWriting(request.get(ReadRoutes.JSON_VALUES)),
                        Objects.requireNonNullElse(request.find(COUNT), Long.MAX_VALUE)));
    }
}
