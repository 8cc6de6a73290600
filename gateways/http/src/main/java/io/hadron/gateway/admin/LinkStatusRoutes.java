package io.hadron.gateway.admin;

import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Route;
import io.hadron.operations.link.LinkStatus;
import io.hadron.operations.link.MirrorPartition;
import java.util.List;

/** The routes of {@code hadron link status}. */
final class LinkStatusRoutes {
    private LinkStatusRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.get("/mirrors", "Show the state and the lag of each mirrored partition.")
                        .command("link status")
                        .listing()
                        .answersList(
                                MirrorPartition.class,
                                request -> HttpAnswer.json(LinkStatus.of(request, ""))),
                Route.get("/links/{name}/status", "Show the mirrored partitions of one link.")
                        .command("link status")
                        .listing()
                        .answersList(
                                MirrorPartition.class,
                                request ->
                                        HttpAnswer.json(
                                                LinkStatus.of(request, request.path("name")))));
    }
}
