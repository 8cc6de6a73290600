package io.hadron.ddl;

import io.hadron.core.model.QuotedText;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Writes nested maps and lists as YAML in block style. */
public final class YamlWriter {
    /** Texts that are safe without quotes in every YAML parser. */
    private static final Pattern SAFE = Pattern.compile("[A-Za-z][-A-Za-z0-9_./]*|[0-9]+[A-Za-z]+");

    /** Texts that some YAML parsers read as a boolean, a number or null. */
    private static final Pattern LOADED =
            Pattern.compile(
                    "true|false|yes|no|on|off|y|n|null|nan|inf|[0-9]+e[0-9]+|0[xob].*",
                    Pattern.CASE_INSENSITIVE);

    private final StringBuilder out = new StringBuilder();
    private final Function<Object, String> scalar;

    private YamlWriter(Function<Object, String> scalar) {
        this.scalar = scalar;
    }

    /** Writes a document, whose single values are texts, Integers and Booleans. */
    static String write(Map<?, ?> document) {
        return write(
                document,
                value -> {
                    String text = value.toString();
                    return value instanceof Integer || value instanceof Boolean || isPlain(text)
                            ? text
                            : QuotedText.of(text);
                });
    }

    /**
     * Writes any tree. A field whose String is whole lines of plain text becomes a block.
     *
     * @param scalar spells the names of fields, and all other values
     */
    public static String write(Object tree, Function<Object, String> scalar) {
        YamlWriter writer = new YamlWriter(scalar);
        writer.node(tree, "");
        return writer.out.toString();
    }

    /** Returns true if the text needs no quotes. */
    public static boolean isPlain(String text) {
        return SAFE.matcher(text).matches() && !LOADED.matcher(text).matches();
    }

    private void node(Object node, String indent) {
        switch (node) {
            case Map<?, ?> fields -> fields.forEach((name, value) -> field(name, value, indent));
            case List<?> items -> items.forEach(item -> item(item, indent));
            default -> out.append(indent).append(scalar.apply(node)).append('\n');
        }
    }

    private void field(Object name, Object value, String indent) {
        out.append(indent).append(scalar.apply(name)).append(':');
        if (value instanceof List<?> items && items.isEmpty()) {
            out.append(" []\n");
        } else if (value instanceof Map || value instanceof List) {
            out.append('\n');
            node(value, indent + "  ");
        } else if (value instanceof String text && fitsBlock(text)) {
            out.append(" |\n").append(text.indent(indent.length() + 2));
        } else {
            node(value, " ");
        }
    }

    /** A block drops the first line's indentation and blank last lines, and has no escapes. */
    private static boolean fitsBlock(String text) {
        return !text.isBlank()
                && text.equals(text.strip() + "\n")
                && text.chars().allMatch(c -> c == '\n' || (c >= ' ' && c <= '~'));
    }

    private void item(Object item, String indent) {
        int dash = out.length() + indent.length();
        node(item, indent + "  ");
        out.setCharAt(dash, '-');
    }
}
