package io.hadron.gateway.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.operations.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes schemas as the types of a language. */
abstract class TypeSource {
    static final String NOTICE =
            "Generated from the records of the HTTP API by ApiTypesTest. Do not edit.";

    abstract String file(Map<String, JsonNode> schemas);

    /** Spells a scalar type of JSON Schema; empty = any value. */
    abstract String scalar(String type);

    abstract String literals(List<String> words);

    abstract String list(String item);

    abstract String object(JsonNode schema);

    final String type(JsonNode schema) {
        String bare = withoutNull(schema);
        return schema.path("nullable").asBoolean()
                ? (bare.isEmpty() ? "" : bare + " | ") + scalar("null")
                : bare;
    }

    private String withoutNull(JsonNode schema) {
        if (schema.has("$ref")) {
            return schema.path("$ref").asText().substring(RecordSchemas.PREFIX.length());
        }
        if (schema.has("allOf")) {
            return type(schema.at("/allOf/0"));
        }
        if (schema.has("anyOf")) {
            return schema.path("anyOf")
                    .valueStream()
                    .map(this::type)
                    .distinct()
                    .collect(Collectors.joining(" | "));
        }
        if (schema.has("enum")) {
            return literals(
                    schema.path("enum")
                            .valueStream()
                            .filter(word -> !word.isNull())
                            .map(Json::compact)
                            .toList());
        }
        return switch (schema.path("type").asText()) {
            case "array" -> list(type(schema.path("items")));
            case "object" -> object(schema);
            default -> scalar(schema.path("type").asText());
        };
    }

    static boolean requires(JsonNode schema, String field) {
        return Json.texts(schema.path("required")).contains(field);
    }
}
