package io.hadron.gateway;

import io.hadron.gateway.admin.AdminRoutes;
import io.hadron.gateway.caller.Callers;
import io.hadron.gateway.console.ConsoleFiles;
import io.hadron.gateway.deadletter.DeadLetterRoutes;
import io.hadron.gateway.insight.InsightRoutes;
import io.hadron.gateway.insight.Polls;
import io.hadron.gateway.openapi.OpenApi;
import io.hadron.gateway.records.Decoders;
import io.hadron.gateway.records.PublishRoutes;
import io.hadron.gateway.records.ReadRoutes;
import io.hadron.gateway.route.Route;
import io.hadron.gateway.route.Router;
import io.hadron.gateway.session.SessionRoutes;
import io.hadron.gateway.topics.TopicRoutes;
import io.hadron.gateway.work.WorkRoutes;
import io.hadron.server.gateway.GatewayHost;
import io.hadron.server.gateway.HttpExchange;
import io.hadron.server.gateway.HttpGateway;
import io.hadron.server.gateway.MemoryBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gateway of one node. */
public final class Gateway implements HttpGateway {
    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    private final List<AutoCloseable> parts = new ArrayList<>();
    private final List<Route> routes = new ArrayList<>();
    private final Router router;

    /** The entry for the node's service loader. */
    public static final class Starter implements HttpGateway.Factory {
        @Override
        public HttpGateway start(GatewayHost host) {
            return new Gateway(host);
        }
    }

    Gateway(GatewayHost host) {
        MemoryBudget budget = host.memory();
        Callers callers = closing(new Callers(host));
        Polls polls = new Polls(host::schemaVersion);
        Decoders decoders = new Decoders(host.config().schemaRegistry());
        routes.addAll(AdminRoutes.routes(polls));
        routes.addAll(new PublishRoutes(budget, host::schemaVersion).routes());
        routes.addAll(new ReadRoutes(budget, decoders).routes());
        routes.addAll(new TopicRoutes(budget).routes());
        routes.addAll(closing(new WorkRoutes(host, callers)).routes());
        routes.addAll(new InsightRoutes(host, polls).routes());
        routes.addAll(new DeadLetterRoutes(budget, polls, decoders).routes());
        routes.addAll(new SessionRoutes(host, callers).routes());
        var virtualTime = host.virtualTime();
        if (virtualTime != null) {
            routes.add(new ClockRoute(virtualTime).route());
        }

        Router.Pages pages = new ConsoleFiles();
        routes.addAll(OpenApi.routes(routes, host.config().admin().url()));
        router = new Router(routes, pages, host.config(), budget, callers::authenticate);
    }

    List<Route> routes() {
        return routes;
    }

    private <T extends AutoCloseable> T closing(T part) {
        parts.add(part);
        return part;
    }

    @Override
    public void serve(HttpExchange exchange) throws IOException {
        router.serve(exchange);
    }

    /** Closes the parts in reverse order, so the clients go last. */
    @Override
    public void close() {
        for (AutoCloseable part : parts.reversed()) {
            try {
                part.close();
            } catch (Exception e) {
                LOG.warn("A part of the HTTP gateway did not close", e);
            }
        }
    }
}
