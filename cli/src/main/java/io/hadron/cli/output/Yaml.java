package io.hadron.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hadron.ddl.YamlWriter;
import io.hadron.operations.Json;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts JSON to block YAML. */
final class Yaml {
    private Yaml() {}

    static String of(JsonNode node) {
        return YamlWriter.write(tree(node), Yaml::scalar);
    }

    private static Object tree(JsonNode node) {
        if (node.isEmpty()) {
            return node;
        }
        if (node.isArray()) {
            return node.valueStream().map(Yaml::tree).toList();
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        node.forEachEntry((name, value) -> fields.put(name, tree(value)));
        return fields;
    }

    /** Every JSON scalar is valid YAML, and so are {} and []. Simple words need no quotes. */
    private static String scalar(Object value) {
        JsonNode node = value instanceof JsonNode json ? json : TextNode.valueOf((String) value);
        String text = node.isTextual() ? node.textValue() : "";
        return YamlWriter.isPlain(text) && Character.isLetter(text.charAt(0))
                ? text
                : Json.compact(node);
    }
}
