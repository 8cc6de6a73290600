package io.hadron.gateway.admin;

import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Call;
import io.hadron.operations.transaction.EndedTransaction;
import io.hadron.operations.transaction.TransactionOperations;
import io.hadron.operations.transaction.TransactionRow;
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
                        .answersList(
                                TransactionRow.class,
                                request -> HttpAnswer.report(TransactionOperations.list(request))),
                Route.get(ONE, "Show a transaction, and the cause of its wait.")
                        .command("tx describe")
                        .answers(TransactionRow.class, ofId(TransactionOperations::describe)),
                Route.post(ONE + "/abort", "Roll back an open transaction.")
                        .command("tx abort")
                        .answers(EndedTransaction.class, ofId(TransactionOperations::abort)),
                Route.post(ONE + "/outcome", "Get the outcome. An open transaction is rolled back.")
                        .command("tx outcome")
                        .answers(EndedTransaction.class, ofId(TransactionOperations::outcome)));
    }

    private static <T> Route.Answering<T> ofId(BiFunction<Call, String, T> operation) {
        return request -> HttpAnswer.json(operation.apply(request, request.path("id")));
    }
}
