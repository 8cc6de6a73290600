package io.hadron.gateway.admin;

import io.hadron.gateway.route.Route;
import java.util.List;
import java.util.stream.Stream;

/** All routes of this package. */
public final class AdminRoutes {
    private AdminRoutes() {}

    public static List<Route> routes() {
        return Stream.of(
                        ClusterRoutes.routes(),
                        NodeRoutes.routes(),
                        ObjectRoutes.routes(),
                        DocumentRoutes.routes(),
                        GroupRoutes.routes(),
                        TransactionRoutes.routes(),
                        PipelineRoutes.routes(),
                        AccessRoutes.routes())
                .flatMap(List::stream)
                .toList();
    }
}
