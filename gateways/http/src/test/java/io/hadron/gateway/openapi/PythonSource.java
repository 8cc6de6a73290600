package io.hadron.gateway.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.operations.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Schemas as typed dictionaries of Python. Each must come after those that it names. */
final class PythonSource extends TypeSource {
    private static final String QUOTES = "\"\"\"";
    private static final Set<String> KEYWORDS = Set.of("from", "in", "is", "for", "class");

    @Override
    String file(Map<String, JsonNode> schemas) {
        StringBuilder out =
                new StringBuilder(
                        QUOTES
                                + NOTICE
                                + QUOTES
                                + "\n\nfrom typing import Any, Literal, NotRequired, TypeAlias, TypedDict\n");
        schemas.forEach((name, schema) -> out.append("\n\n").append(declaration(name, schema)));
        return out.toString();
    }

    private String declaration(String name, JsonNode schema) {
        if (!schema.has("properties")) {
            return name + ": TypeAlias = " + type(schema) + "\n" + comment(schema);
        }
        boolean quoted = KEYWORDS.stream().anyMatch(schema.path("properties")::has);
        StringBuilder fields = new StringBuilder();
        schema.path("properties")
                .forEachEntry((key, field) -> {
                    String type =
                            requires(schema, key)
                                    ? type(field)
                                    : "NotRequired[" + type(field) + "]";
                    fields.append(
                            quoted
                                    ? Json.quoted(key) + ": " + type + ",\n"
                                    : key + ": " + type + "\n" + comment(field));
                });
        String body = fields.toString().indent(4);
        return quoted
                ? "%s = TypedDict(\"%1$s\", {\n%s})\n%s".formatted(name, body, comment(schema))
                : "class %s(TypedDict):\n%s\n%s".formatted(name, comment(schema).indent(4), body);
    }

    @Override
    String scalar(String type) {
        return switch (type) {
            case "string" -> "str";
            case "integer" -> "int";
            case "number" -> "float";
            case "boolean" -> "bool";
            case "null" -> "None";
            default -> "Any";
        };
    }

    @Override
    String literals(List<String> words) {
        return "Literal[" + String.join(", ", words) + "]";
    }

    @Override
    String list(String item) {
        return "list[" + item + "]";
    }

    @Override
    String object(JsonNode schema) {
        return "dict[str, " + type(schema.path("additionalProperties")) + "]";
    }

    private static String comment(JsonNode schema) {
        String text = schema.path("description").asText();
        return text.isEmpty() ? "" : "\"\"" + Json.quoted(text) + "\"\"\n";
    }
}
