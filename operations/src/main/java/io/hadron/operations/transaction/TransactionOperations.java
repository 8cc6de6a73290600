package io.hadron.operations.transaction;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.TransactionOutcome;
import io.hadron.client.admin.TransactionInfo;
import io.hadron.client.admin.TransactionList;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lists, describes and ends transactions. */
public final class TransactionOperations {

    private TransactionOperations() {}

    /** Lists the unfinished transactions, oldest first. */
    public static Report<List<ObjectNode>> list(Call call) {
        TransactionList list = call.admin().transactions();
        List<String> notes = new ArrayList<>();
        if (list.omitted() > 0) {
            notes.add(Figures.count(list.omitted()) + " younger transactions are not listed.");
        }
        list.unanswered()
                .forEach(problem -> notes.add("warning: the list is incomplete: " + problem));
        List<ObjectNode> rows =
                list.transactions().stream().map(TransactionOperations::json).toList();
        return Report.of(rows, notes)
                .withShortfallIf(!list.unanswered().isEmpty(), FailureKind.UNAVAILABLE);
    }

    public static ObjectNode describe(Call call, String id) {
        return json(call.admin().transaction(id));
    }

    public static ObjectNode abort(Call call, String id) {
        return ended(call.admin().abortTransaction(id).id(), TransactionOutcome.ROLLED_BACK);
    }

    /** Returns the final outcome. An open transaction is rolled back. */
    public static ObjectNode outcome(Call call, String id) {
        return ended(id, call.client().outcomeOf(id));
    }

    private static ObjectNode ended(String id, TransactionOutcome outcome) {
        return Json.object().put("id", id).put("outcome", outcome.name());
    }

    private static ObjectNode json(TransactionInfo info) {
        ObjectNode node =
                Json.object()
                        .put("id", info.id())
                        .put("state", state(info))
                        .put("ageMs", info.age().toMillis())
                        .put("client", info.client())
                        .put("records", info.records())
                        .put("acks", info.acks())
                        .put("waitsFor", info.waitsFor());
        info.participants().forEach(node.putArray("participants")::add);
        return node;
    }

    private static String state(TransactionInfo info) {
        return info.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
