package io.hadron.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.operations.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives JSON schemas from values. */
final class Shapes {
    /** The keys of these objects are data, or depend on the kind of object. */
    private static final Set<String> MAPS =
            Set.of(
                    "headers",
                    "labels",
                    "counters",
                    "properties",
                    "spec",
                    "status",
                    "inputs",
                    "outputs",
                    "result");

    private Shapes() {}

    /** Widens a schema, so that it describes this value too. */
    static void add(ObjectNode schema, JsonNode value) {
        if (value.isNull()) {
            schema.put("nullable", true);
            return;
        }
        String type =
                value.isIntegralNumber()
                        ? "integer"
                        : value.getNodeType().name().toLowerCase(Locale.ROOT);
        assertThat(schema.path("type").asText(type)).as("the type of %s", value).isEqualTo(type);
        schema.put("type", type);
        if (value.isIntegralNumber()) {
            schema.put("format", "int64");
        } else if (value.isArray()) {
            ObjectNode items = schema.withObjectProperty("items");
            value.forEach(item -> add(items, item));
        }
        value.forEachEntry((name, field) -> {
            ObjectNode inner = schema.withObjectProperty("properties").withObjectProperty(name);
            if (name.equals("series")) {
                inner.put("type", "object")
                        .putObject("additionalProperties")
                        .put("type", "array")
                        .putObject("items")
                        .put("type", "number")
                        .put("nullable", true);
            } else if (field.isObject() && MAPS.contains(name)) {
                inner.put("type", "object").put("additionalProperties", true);
            } else {
                add(inner, field);
            }
        });
    }

    /**
     * All messages have the contents of a record, but only one route is shown binary and null ones.
     */
    static void shareContents(JsonNode schema, JsonNode recordFields) {
        if (schema.get("properties") instanceof ObjectNode fields
                && fields.has("value")
                && fields.has("headers")) {
            for (String name :
                    List.of("key", "keyEncoding", "value", "valueEncoding", "headerOrder")) {
                fields.set(name, recordFields.required(name));
            }
        }
        schema.forEach(inner -> shareContents(inner, recordFields));
    }

    /** OpenAPI allows {@code nullable} only beside a type. */
    static void dropBareNulls(JsonNode schema) {
        if (schema instanceof ObjectNode object && !object.has("type")) {
            object.remove("nullable");
        }
        schema.forEach(Shapes::dropBareNulls);
    }

    /**
     * Names the differences. A schema without a type fits all: its values were null, or its list
     * was empty.
     */
    static List<String> differences(String place, JsonNode written, JsonNode seen) {
        if (written.isMissingNode() || seen.isMissingNode()) {
            return written.equals(seen)
                    ? List.of()
                    : List.of(place + (seen.isMissingNode() ? " is gone" : " is new"));
        }
        if (!written.has("type") || !seen.has("type")) {
            return List.of();
        }
        if (!written.path("type").equals(seen.path("type"))) {
            return List.of(place + " is now " + seen.path("type"));
        }
        List<String> found =
                new ArrayList<>(
                        differences(place + "[]", written.path("items"), seen.path("items")));
        found.addAll(
                differencesOfFields(
                        place + ".", written.path("properties"), seen.path("properties")));
        return found;
    }

    static List<String> differencesOfFields(String place, JsonNode written, JsonNode seen) {
        return Stream.concat(written.propertyStream(), seen.propertyStream())
                .map(Map.Entry::getKey)
                .distinct()
                .flatMap(name ->
                        differences(place + name, written.path(name), seen.path(name)).stream())
                .toList();
    }

    /** Writes a schema with one line for each field. */
    static String text(JsonNode node, String indent) {
        String line = Json.compact(node);
        if (!node.isObject() || line.length() < 70) {
            return line;
        }
        String deeper = indent + "  ";
        return node.propertyStream()
                .map(field ->
                        deeper
                                + Json.quoted(field.getKey())
                                + ": "
                                + text(field.getValue(), deeper))
                .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
    }
}
