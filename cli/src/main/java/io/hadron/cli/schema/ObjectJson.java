package io.hadron.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.operations.Json;
import io.hadron.operations.RenderedYaml;

/** Schema objects as JSON with stable field names. */
final class ObjectJson {
    private ObjectJson() {}

    static ObjectNode of(ObjectInfo info) {
        ObjectNode document = RenderedYaml.read(info.yaml());
        ObjectNode node =
                Json.object()
                        .put("kind", info.ref().kind())
                        .put("namespace", info.ref().namespace())
                        .put("name", info.ref().name())
                        .put("id", info.id())
                        .put("revision", info.revision())
                        .put("branch", info.branch())
                        .put("branchRevision", info.branchRevision());
        JsonNode labels = document.path("metadata").path("labels");
        node.set("labels", labels.isObject() ? labels : Json.object());
        JsonNode spec = document.path("spec");
        node.set("spec", spec.isObject() ? spec : Json.object());
        return node;
    }

    /** Returns a short form of the specification, for tables. */
    static String brief(JsonNode node) {
        JsonNode spec = node.path("spec");
        return switch (node.path("kind").asText()) {
            case "Stream" ->
                    spec.path("partitions").asText()
                            + " partitions, "
                            + spec.path("replicas").asText()
                            + " replicas"
                            + retention(spec.path("retention"));
            case "Group" ->
                    "on "
                            + spec.path("stream").asText()
                            + ", ordering "
                            + spec.path("ordering").asText()
                            + (spec.has("deadLetter")
                                    ? ", dead letters to " + spec.path("deadLetter").asText()
                                    : "");
            case "Pipeline" ->
                    "on "
                            + spec.path("input").asText()
                            + ", stages "
                            + String.join(
                                    ", ",
                                    spec.path("stages")
                                            .valueStream()
                                            .map(stage -> stage.path("name").asText())
                                            .toList());
            default -> "";
        };
    }

    private static String retention(JsonNode retention) {
        String time = retention.path("time").asText("");
        String size = retention.path("size").asText("");
        String both = time + (time.isEmpty() || size.isEmpty() ? "" : " or ") + size;
        return both.isEmpty() ? ", kept forever" : ", kept " + both;
    }
}
