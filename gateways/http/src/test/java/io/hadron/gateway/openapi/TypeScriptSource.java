package io.hadron.gateway.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Schemas as interfaces of TypeScript. */
final class TypeScriptSource extends TypeSource {
    @Override
    String file(Map<String, JsonNode> schemas) {
        StringBuilder out = new StringBuilder("// " + NOTICE + "\n");
        new TreeMap<>(schemas)
                .forEach((name, schema) -> {
                    String form =
                            schema.has("properties")
                                    ? "export interface %s %s\n"
                                    : "export type %s = %s;\n";
                    out.append('\n')
                            .append(comment(schema))
                            .append(form.formatted(name, type(schema)));
                });
        return out.toString();
    }

    @Override
    String scalar(String type) {
        return switch (type) {
            case "" -> "unknown";
            case "integer" -> "number";
            default -> type;
        };
    }

    @Override
    String literals(List<String> words) {
        return String.join(" | ", words).replace('"', '\'');
    }

    @Override
    String list(String item) {
        return item.contains("|") ? "(" + item + ")[]" : item + "[]";
    }

    @Override
    String object(JsonNode schema) {
        if (!schema.has("properties")) {
            return "Record<string, " + type(schema.path("additionalProperties")) + ">";
        }
        StringBuilder fields = new StringBuilder();
        schema.path("properties")
                .forEachEntry((name, field) ->
                        fields.append(comment(field))
                                .append(name)
                                .append(requires(schema, name) ? ": " : "?: ")
                                .append(type(field))
                                .append(";\n"));
        if (schema.has("additionalProperties")) {
            fields.append("[name: string]: unknown;\n");
        }
        return "{\n" + fields.toString().indent(2) + "}";
    }

    private static String comment(JsonNode schema) {
        String text = schema.path("description").asText().replace("*/", "*\\/");
        return text.isEmpty() ? "" : "/** " + text + " */\n";
    }
}
