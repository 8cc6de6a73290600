package io.hadron.operations.schema;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.model.DataSize;
import io.hadron.operations.Json;
import io.hadron.operations.RenderedYaml;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Schema objects as JSON with stable field names. */
public final class ObjectJson {
    private static final int MOST_SPECS = 256;

    private ObjectJson() {}

    public static ObjectNode of(ObjectInfo info) {
        return of(info, RenderedYaml.read(info.yaml()));
    }

    /**
     * Converts many objects. Parsing takes most of the time, so those without labels share equal
     * specs.
     */
    public static Stream<ObjectNode> all(List<ObjectInfo> objects) {
        Map<String, ObjectNode> specs = new HashMap<>();
        return objects.stream()
                .map(info -> {
                    int spec = info.yaml().indexOf("\nspec:");
                    return spec < 0 || info.yaml().contains("labels:") || specs.size() == MOST_SPECS
                            ? of(info)
                            : of(
                                    info,
                                    specs.computeIfAbsent(
                                            info.yaml().substring(spec), RenderedYaml::read));
                });
    }

    private static ObjectNode of(ObjectInfo info, ObjectNode document) {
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
        if (spec.path("quota").has("disk") && !info.json().isEmpty()) {
            node.set("status", facts(info));
        }
        if (spec.path("mirror").has("stream")) {
            // The document of a mirror lacks the values that follow its source.
            JsonNode facts = facts(info);
            node.set(
                    "spec",
                    ((ObjectNode) spec)
                            .deepCopy()
                            .put("partitions", facts.path("partitions").asLong())
                            .put(
                                    "maxRecordSize",
                                    new DataSize(facts.path("maxRecordBytes").asLong())
                                            .toString()));
        }
        return node;
    }

    /** Returns the facts that a node sends beside the document. */
    public static JsonNode facts(ObjectInfo info) {
        try {
            return Json.parse(info.json());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
