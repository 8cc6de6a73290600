package io.hadron.operations.backup.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.operations.Json;
import java.io.IOException;
import java.util.regex.Pattern;

/** Reads untrusted JSON. A missing or wrong field throws {@link IllegalArgumentException}. */
final class Fields {
    private Fields() {}

    /** Counts the values first, since a tree can take fifty times the memory of its text. */
    static JsonNode parse(String text, int maxTokens) {
        try (var parser = Json.parser(text)) {
            for (int tokens = 0; parser.nextToken() != null; tokens++) {
                require(tokens < maxTokens, "it has too many values");
            }
            return Json.parse(text);
        } catch (IOException e) {
            throw new IllegalArgumentException("it is not valid JSON", e);
        }
    }

    static long number(JsonNode node, String field, long min, long max) {
        JsonNode value = node.path(field);
        valid(
                value.isIntegralNumber()
                        && value.canConvertToLong()
                        && value.asLong() >= min
                        && value.asLong() <= max,
                field);
        return value.asLong();
    }

    static long number(JsonNode node, String field) {
        return number(node, field, 0, Long.MAX_VALUE);
    }

    static String text(JsonNode node, String field) {
        valid(node.path(field).isTextual(), field);
        return node.path(field).asText();
    }

    static String text(JsonNode node, String field, Pattern form) {
        String text = text(node, field);
        valid(form.matcher(text).matches(), field);
        return text;
    }

    static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }

    private static void valid(boolean holds, String field) {
        if (!holds) {
            throw new IllegalArgumentException("the field " + field + " is missing or invalid");
        }
    }
}
