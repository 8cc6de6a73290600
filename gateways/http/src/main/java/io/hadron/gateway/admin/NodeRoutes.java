package io.hadron.gateway.admin;

import io.hadron.client.admin.NodeMode;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.cluster.DescribedNode;
import io.hadron.operations.cluster.Draining;
import io.hadron.operations.cluster.DrainingNode;
import io.hadron.operations.cluster.NodeDetails;
import io.hadron.operations.cluster.NodeOperations;
import io.hadron.operations.cluster.NodeRow;
import io.hadron.operations.cluster.RemovedNode;
import java.util.List;

/** The routes of {@code hadron node}. */
final class NodeRoutes {
    private static final Param<String> ZONE = Param.text("zone", "The zone; empty removes it.");
    private static final Param<String> RACK = Param.text("rack", "The rack; empty removes it.");
    private static final Param<Boolean> ACCEPT_LOSS =
            Param.flag("acceptLoss", "Also if the node holds the only copy of some data.");

    private NodeRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.get("/nodes", "List the nodes.")
                        .command("node list")
                        .answersList(
                                NodeRow.class,
                                request -> HttpAnswer.json(NodeOperations.list(request))),
                Route.get("/nodes/{id}", "Show a node and its control groups.")
                        .command("node describe")
                        .listing()
                        .answers(DescribedNode.class, NodeRoutes::describe),
                Route.post(
                                "/nodes/{id}/drain",
                                "Start to move all replicas and leaders off a node.")
                        .command("node drain")
                        .answers(DrainingNode.class, NodeRoutes::drain),
                Route.post("/nodes/{id}/cordon", "Place no new replicas on a node.")
                        .command("node cordon")
                        .answers(NodeRow.class, request -> setMode(request, NodeMode.CORDONED)),
                Route.post("/nodes/{id}/uncordon", "Put a cordoned or drained node back into use.")
                        .command("node uncordon")
                        .answers(NodeRow.class, request -> setMode(request, NodeMode.ACTIVE)),
                Route.post("/nodes/{id}/set", "Set the zone and the rack of a node.")
                        .command("node set")
                        .params(ZONE, RACK)
                        .answers(NodeDetails.class, NodeRoutes::place),
                Route.post("/nodes/{id}/remove", "Remove a drained or dead node permanently.")
                        .command("node remove")
                        .params(ACCEPT_LOSS)
                        .answers(RemovedNode.class, NodeRoutes::remove));
    }

    private static HttpAnswer<DescribedNode> describe(Request request) {
        return HttpAnswer.json(
                NodeOperations.describe(request, request.path("id"), Integer.MAX_VALUE));
    }

    private static HttpAnswer<DrainingNode> drain(Request request) {
        return HttpAnswer.json(Draining.start(request, request.path("id")).started());
    }

    private static HttpAnswer<NodeRow> setMode(Request request, NodeMode mode) {
        return HttpAnswer.json(NodeOperations.setMode(request, request.path("id"), mode));
    }

    private static HttpAnswer<NodeDetails> place(Request request) {
        return HttpAnswer.json(
                NodeOperations.place(
                        request, request.path("id"), request.find(ZONE), request.find(RACK)));
    }

    private static HttpAnswer<RemovedNode> remove(Request request) {
        return HttpAnswer.json(
                NodeOperations.remove(request, request.path("id"), request.get(ACCEPT_LOSS)));
    }
}
