package io.hadron.system.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.hadron.operations.Json;
import java.util.List;

/** Validates JSON against the schemas of an OpenAPI document. An undeclared field is a mistake. */
final class DeclaredSchemas {
    private static final SchemaRegistry VALIDATORS =
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);

    private final ObjectNode definitions = Json.object();

    DeclaredSchemas(JsonNode document) {
        document.at("/components/schemas")
                .forEachEntry((name, schema) -> definitions.set(name, strict(schema)));
    }

    /** Returns the mistakes of a value, given the description of a body or a response. */
    List<String> mistakes(JsonNode described, JsonNode value) {
        JsonNode schema = strict(described.requiredAt("/content/application~1json/schema"));
        ObjectNode root = Json.object();
        root.putArray("allOf").add(schema);
        addDefinitions(schema, root.putObject("definitions"));
        // The validator has its own version of Jackson, so it gets text.
        return VALIDATORS
                .getSchema(root.toString())
                .validate(value.toString(), InputFormat.JSON)
                .stream()
                .map(Object::toString)
                .toList();
    }

    /** Adds only the definitions that a schema needs, since the validator loads all it gets. */
    private void addDefinitions(JsonNode schema, ObjectNode needed) {
        for (String reference : schema.findValuesAsText("$ref")) {
            String name = reference.substring(reference.lastIndexOf('/') + 1);
            if (!needed.has(name)) {
                needed.set(name, definitions.required(name));
                addDefinitions(needed.get(name), needed);
            }
        }
    }

    /** Translates a schema to JSON Schema, and closes its objects. */
    private static JsonNode strict(JsonNode schema) {
        if (schema.isArray()) {
            return Json.tree(schema.valueStream().map(DeclaredSchemas::strict).toList());
        }
        if (!schema.isObject()) {
            return schema;
        }
        ObjectNode result = Json.object();
        schema.forEachEntry((keyword, part) -> {
            switch (keyword) {
                case "$ref" ->
                        result.put(
                                keyword,
                                part.asText().replace("components/schemas", "definitions"));
                case "properties" -> {
                    ObjectNode fields = result.putObject(keyword);
                    part.forEachEntry((name, field) -> fields.set(name, strict(field)));
                    result.putIfAbsent("additionalProperties", result.booleanNode(false));
                }
                default -> result.set(keyword, strict(part));
            }
        });
        return result.remove("nullable") == null
                ? result
                : Json.object()
                        .set(
                                "anyOf",
                                Json.array().add(result).add(Json.object().put("type", "null")));
    }
}
