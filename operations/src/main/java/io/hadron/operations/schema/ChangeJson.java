package io.hadron.operations.schema;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.Change;
import io.hadron.client.admin.ChangeResult;
import io.hadron.operations.Json;
import io.hadron.operations.Problems;
import java.util.List;

/** Planned and applied changes as JSON with stable field names. */
final class ChangeJson {
    private static final List<String> ACTIONS =
            List.of("create", "change", "replace", "delete", "none");

    private ChangeJson() {}

    static ObjectNode of(ChangeResult result) {
        ObjectNode root = Json.object();
        root.put("applied", result.applied());
        root.put("version", result.version());
        ObjectNode summary = root.putObject("summary");
        ACTIONS.forEach(action -> summary.put(action, count(result, action)));
        ArrayNode changes = root.putArray("changes");
        result.changes().forEach(change -> changes.add(of(change)));
        root.set("problems", Problems.json(result.problems()));
        return root;
    }

    private static ObjectNode of(Change change) {
        ObjectNode node =
                Json.object()
                        .put("action", change.action())
                        .put("object", change.object().toString())
                        .put("kind", change.object().kind())
                        .put("namespace", change.object().namespace())
                        .put("name", change.object().name())
                        .put("losesData", change.losesData())
                        .put("loss", change.loss());
        ArrayNode fields = node.putArray("fields");
        change.fields()
                .forEach(field ->
                        fields.addObject()
                                .put("field", field.field())
                                .put("from", field.from())
                                .put("to", field.to()));
        if (!change.warnings().isEmpty()) {
            change.warnings().forEach(node.putArray("warnings")::add);
        }
        return node;
    }

    private static long count(ChangeResult result, String action) {
        return result.changes().stream().filter(c -> c.action().equals(action)).count();
    }
}
