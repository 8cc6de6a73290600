package io.hadron.system.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import io.hadron.operations.Json;
import java.util.List;

/** Validates JSON against the schemas of an OpenAPI document. An undeclared field is a mistake. */
final class DeclaredSchemas {
    private static final JsonSchemaFactory VALIDATORS =
            JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V7);

    private final ObjectNode definitions = Json.object();

    DeclaredSchemas(JsonNode document) {
        document.at("/components/schemas")
                .forEachEntry((name, schema) -> definitions.set(name, strict(schema)));
    }

    /** Returns the mistakes of a value, given the description of a body or a response. */
    List<String> mistakes(JsonNode described, JsonNode value) {
        ObjectNode root = Json.object().set("definitions", definitions);
        root.putArray("allOf")
                .add(strict(described.requiredAt("/content/application~1json/schema")));
        return VALIDATORS.getSchema(root).validate(value).stream().map(Object::toString).toList();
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
