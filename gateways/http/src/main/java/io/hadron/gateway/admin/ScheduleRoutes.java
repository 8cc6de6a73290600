package io.hadron.gateway.admin;

import io.hadron.client.admin.ObjectRef;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Call;
import io.hadron.operations.schema.ScheduleChange;
import io.hadron.operations.schema.ScheduleOperations;
import io.hadron.operations.schema.TriggeredEvent;
import java.util.List;
import java.util.function.BiFunction;

/** The routes of {@code hadron schedule}. */
final class ScheduleRoutes {
    private ScheduleRoutes() {}

    static List<Route> routes() {
        return List.of(
                order(
                        "pause",
                        "Stop the events of a schedule until it is resumed.",
                        ScheduleChange.class,
                        ScheduleOperations::pause),
                order(
                        "resume",
                        "End the pause of a schedule.",
                        ScheduleChange.class,
                        ScheduleOperations::resume),
                order(
                        "trigger",
                        "Append one event of a schedule now.",
                        TriggeredEvent.class,
                        ScheduleOperations::trigger));
    }

    private static <T> Route order(
            String verb, String summary, Class<T> type, BiFunction<Call, ObjectRef, T> order) {
        return Route.post("/schedules/{namespace}/{name}/" + verb, summary)
                .command("schedule " + verb)
                .answers(
                        type,
                        request -> {
                            String name = request.path("namespace") + "/" + request.path("name");
                            return HttpAnswer.json(
                                    order.apply(request, request.names().ref("Schedule", name)));
                        });
    }
}
