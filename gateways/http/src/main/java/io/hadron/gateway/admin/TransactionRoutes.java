package io.hadron.gateway.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.gateway.route.Answer;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Call;
import io.hadron.operations.transaction.TransactionOperations;
import java.util.List;
import java.util.function.BiFunction;

/** The routes of {@code hadron tx}. */
final class TransactionRoutes {
    private static final String ONE = "/transactions/{id}";

    private TransactionRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.get("/transactions", "List the unfinished transactions, oldest first.")
                        .command("tx list")
                        .listing()
                        .handle(request -> Answer.report(TransactionOperations.list(request))),
                Route.get(ONE, "Show a transaction, and the cause of its wait.")
                        .command("tx describe")
                        .handle(ofId(TransactionOperations::describe)),
                Route.post(ONE + "/abort", "Roll back an open transaction.")
                        .command("tx abort")
                        .handle(ofId(TransactionOperations::abort)),
                Route.post(ONE + "/outcome", "Get the outcome. An open transaction is rolled back.")
                        .command("tx outcome")
                        .handle(ofId(TransactionOperations::outcome)));
    }

    private static Route.Handler ofId(BiFunction<Call, String, ObjectNode> operation) {
        return request -> Answer.json(operation.apply(request, request.path("id")));
    }
}
