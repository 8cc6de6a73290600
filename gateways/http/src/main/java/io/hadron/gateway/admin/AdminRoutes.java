package io.hadron.gateway.admin;

import io.hadron.gateway.insight.Polls;
import io.hadron.gateway.route.Route;
import java.util.List;
import java.util.stream.Stream;

/** All routes of this package. */
public final class AdminRoutes {
    private AdminRoutes() {}

    public static List<Route> routes(Polls polls) {
        return Stream.of(
                        ClusterRoutes.routes(),
                        NodeRoutes.routes(),
                        ObjectRoutes.routes(polls),
                        DocumentRoutes.routes(),
                        GroupRoutes.routes(polls),
                        TransactionRoutes.routes(),
                        ConnectorRoutes.routes(polls),
                        JobRoutes.routes(),
                        LinkRoutes.routes(),
                        LinkStatusRoutes.routes(),
                        PluginRoutes.routes(),
                        PipelineRoutes.routes(polls),
                        ScheduleRoutes.routes(),
                        TierRoutes.routes(),
                        AccessRoutes.routes())
                .flatMap(List::stream)
                .toList();
    }
}
