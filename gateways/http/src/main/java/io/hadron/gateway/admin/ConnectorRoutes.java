package io.hadron.gateway.admin;

import io.hadron.client.StartAt;
import io.hadron.client.admin.ObjectRef;
import io.hadron.gateway.insight.Polls;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Call;
import io.hadron.operations.Report;
import io.hadron.operations.connector.ConnectorOperations;
import io.hadron.operations.connector.ConnectorOrders;
import io.hadron.operations.connector.ConnectorRow;
import io.hadron.operations.connector.ParkedTask;
import io.hadron.operations.connector.Skipping;
import io.hadron.operations.data.Starts;
import io.hadron.operations.lock.LockOperations;
import io.hadron.operations.lock.LockRow;
import io.hadron.operations.work.Document;
import io.hadron.operations.worker.WorkerOperations;
import io.hadron.operations.worker.WorkerRow;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The routes of {@code hadron connector} and {@code hadron worker}. */
final class ConnectorRoutes {
    private static final String CONNECTOR = "/connectors/{namespace}/{name}";

    /** The window of parked records that a retry holds. */
    private static final int UNPARKING_MEMORY = 16 << 20;

    private static final Param<Duration> SINCE =
            Param.duration("since", "List dead workers for this long.").orElse("10m");
    private static final Param<String> WHOLE_NAMESPACE =
            Param.text("namespace", "The namespace of the connectors.").required();
    private static final Param<Integer> LIMIT =
            Param.integer("limit", 1, 1_000, "At most this many.").orElse("100");
    private static final Param<String> TO =
            Param.text("to", "first, latest or a time; 15m is fifteen minutes ago.").required();
    private static final Param<Boolean> DROP_DELAYED =
            Param.flag(
                    "dropDelayed",
                    "Let a sink also skip the delayed messages before the position.");

    private static final Param<Boolean> OUT_OF_ORDER =
            Param.flag(
                    "outOfOrder",
                    "Also send records that later ones of their key may have passed. They can replace newer values.");

    private static final Param<String> RECORD =
            Param.text("record", "The mark in the record's error; empty = the only bad record.")
                    .orElse("");
    private static final Param<String> DEAD_LETTER =
            Param.text("deadLetter", "Copy the record to this stream.").orElse("");

    private ConnectorRoutes() {}

    static List<Route> routes(Polls polls) {
        return Stream.of(
                        views(polls),
                        orders("pause", "Pause", _ -> ConnectorOrders.PAUSE, 0),
                        orders("resume", "Resume", _ -> ConnectorOrders.RESUME, 0),
                        orders(
                                "retry",
                                "Retry the parked work of",
                                request -> ConnectorOrders.retry(request.get(OUT_OF_ORDER)),
                                UNPARKING_MEMORY,
                                OUT_OF_ORDER),
                        losses())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> views(Polls polls) {
        return List.of(
                Route.get("/workers", "List the workers.")
                        .command("worker list")
                        .params(Param.NAMESPACE, SINCE)
                        .listing()
                        .answersList(
                                WorkerRow.class,
                                request ->
                                        polls.figures(
                                                request,
                                                call ->
                                                        Report.of(
                                                                WorkerOperations.list(
                                                                        call,
                                                                        request.get(
                                                                                Param.NAMESPACE),
                                                                        request.get(SINCE))))),
                Route.get("/locks", "List the plugins that hold a lock, or wait for one.")
                        .command("worker locks")
                        .params(Param.NAMESPACE)
                        .listing()
                        .answersList(
                                LockRow.class,
                                request ->
                                        polls.figures(
                                                request,
                                                call ->
                                                        Report.of(
                                                                LockOperations.list(
                                                                        call,
                                                                        request.get(
                                                                                Param
                                                                                        .NAMESPACE))))),
                Route.get("/connectors", "List the connectors, with their states.")
                        .command("connector list")
                        .params(Param.NAMESPACE)
                        .listing()
                        .answersList(
                                ConnectorRow.class,
                                request ->
                                        polls.figures(
                                                request,
                                                call ->
                                                        ConnectorOperations.list(
                                                                call,
                                                                request.get(Param.NAMESPACE)))),
                Route.get(CONNECTOR, "Show a connector, its tasks, and the cause of its wait.")
                        .command("connector describe")
                        .listing()
                        .answers(
                                ConnectorRow.class,
                                request ->
                                        HttpAnswer.json(
                                                ConnectorOperations.describe(
                                                        request, ref(request)))),
                Route.get(CONNECTOR + "/parked", "List the parked tasks and records.")
                        .command("connector parked")
                        .params(LIMIT)
                        .listing()
                        .answersList(
                                ParkedTask.class,
                                request ->
                                        HttpAnswer.report(
                                                ConnectorOperations.parked(
                                                        request,
                                                        ref(request),
                                                        request.get(LIMIT)))));
    }

    private static List<Route> orders(
            String verb,
            String summary,
            Function<Request, ConnectorOrders.Order> order,
            int memory,
            Param<?>... options) {
        return List.of(
                Route.post(CONNECTOR + "/" + verb, summary + " a connector.")
                        .command("connector " + verb)
                        .params(options)
                        .answers(
                                ConnectorRow.class,
                                request -> toOne(request, order.apply(request)::give, memory)),
                Route.post(
                                "/connectors/" + verb + "-all",
                                summary + " all connectors of a namespace.")
                        .command("connector " + verb)
                        .params(WHOLE_NAMESPACE)
                        .params(options)
                        .answersList(
                                ConnectorRow.class,
                                request -> {
                                    request.charge(memory);
                                    return HttpAnswer.report(
                                            ConnectorOrders.toAll(
                                                    request,
                                                    request.get(WHOLE_NAMESPACE),
                                                    order.apply(request)));
                                }));
    }

    private static List<Route> losses() {
        return List.of(
                Route.post(CONNECTOR + "/skip", "Let a source pass one bad record.")
                        .command("connector skip")
                        .params(RECORD, DEAD_LETTER)
                        .answers(
                                ConnectorRow.class,
                                request ->
                                        toOne(
                                                request,
                                                (call, connector) ->
                                                        Skipping.skip(
                                                                call,
                                                                connector,
                                                                request.get(RECORD),
                                                                request.get(DEAD_LETTER)),
                                                UNPARKING_MEMORY)),
                Route.post(CONNECTOR + "/discard", "Give up the parked files and records.")
                        .command("connector discard")
                        .answers(
                                ConnectorRow.class,
                                request ->
                                        toOne(request, ConnectorOrders::discard, UNPARKING_MEMORY)),
                Route.post(
                                CONNECTOR + "/reset",
                                "Move a sink in its input, or start a source afresh.")
                        .command("connector reset")
                        .params(TO, DROP_DELAYED)
                        .answers(
                                ConnectorRow.class,
                                request -> {
                                    StartAt start =
                                            Starts.parse(request, TO.name(), request.get(TO));
                                    return toOne(
                                            request,
                                            (call, connector) ->
                                                    ConnectorOrders.reset(
                                                            call,
                                                            connector,
                                                            start,
                                                            request.get(DROP_DELAYED)),
                                            0);
                                }));
    }

    private static HttpAnswer<ConnectorRow> toOne(
            Request request, BiFunction<Call, Document, ConnectorRow> order, int memory) {
        Document connector = ConnectorOperations.find(request, ref(request));
        request.charge(memory);
        return HttpAnswer.json(order.apply(request, connector));
    }

    private static ObjectRef ref(Request request) {
        return request.names()
                .ref("Connector", request.path("namespace") + "/" + request.path("name"));
    }
}
