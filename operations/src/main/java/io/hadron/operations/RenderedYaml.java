package io.hadron.operations;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the simple YAML that nodes send: nested mappings and lists, indented by two spaces per
 * level, with text and whole numbers. Loading a YAML library would slow the start of commands.
 */
public final class RenderedYaml {
    private static final Pattern LINE =
            Pattern.compile("( *)(\"(?:[^\"\\\\]|\\\\.)*\"|[^:\"]+):(?: (.*))?");
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,18}");

    private RenderedYaml() {}

    /** Parses a document. Ignores lines of any other form. */
    public static ObjectNode read(String yaml) {
        return mapping(new ArrayDeque<>(List.of(yaml.split("\n", -1))), 0);
    }

    private static ObjectNode mapping(Deque<String> lines, int indent) {
        ObjectNode fields = Json.object();
        while (isWithin(lines, indent)) {
            Matcher matcher = LINE.matcher(lines.remove());
            if (!matcher.matches()) {
                continue;
            }
            String name = text(matcher.group(2));
            String value = matcher.group(3);
            if (value == null || value.isEmpty()) {
                boolean list = !lines.isEmpty() && lines.element().startsWith("- ", indent + 2);
                fields.set(name, list ? list(lines, indent + 2) : mapping(lines, indent + 2));
            } else if (NUMBER.matcher(value).matches()) {
                fields.put(name, Long.parseLong(value));
            } else {
                fields.put(name, text(value));
            }
        }
        return fields;
    }

    private static ArrayNode list(Deque<String> lines, int indent) {
        ArrayNode items = Json.array();
        while (isWithin(lines, indent) && lines.element().startsWith("- ", indent)) {
            String item = lines.remove().substring(indent + 2);
            if (item.startsWith("\"") || !item.contains(":")) {
                items.add(text(item));
            } else {
                lines.push(" ".repeat(indent + 2) + item);
                items.add(mapping(lines, indent + 2));
            }
        }
        return items;
    }

    private static boolean isWithin(Deque<String> lines, int indent) {
        return !lines.isEmpty() && lines.element().startsWith(" ".repeat(indent));
    }

    private static String text(String scalar) {
        if (scalar.length() < 2 || scalar.charAt(0) != '"' || !scalar.endsWith("\"")) {
            return scalar;
        }
        return scalar.substring(1, scalar.length() - 1).replaceAll("\\\\(.)", "$1");
    }
}
