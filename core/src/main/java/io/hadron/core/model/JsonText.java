package io.hadron.core.model;

import java.util.HexFormat;
import java.util.List;

/** Builds a JSON object as one line of ASCII, which is also safe in a log and on a terminal. */
public final class JsonText {
    private final StringBuilder out = new StringBuilder("{");

    public JsonText put(String name, String text) {
        name(name);
        quote(text);
        return this;
    }

    public JsonText put(String name, long number) {
        name(name).append(number);
        return this;
    }

    public JsonText put(String name, boolean flag) {
        name(name).append(flag);
        return this;
    }

    public JsonText put(String name, JsonText object) {
        name(name).append(object);
        return this;
    }

    /**
     * Adds a text as it is if it is an object or an array of JSON, and else as a string. The line
     * may then be more than ASCII.
     */
    public JsonText putValue(String name, String text) {
        if (!JsonSyntax.isContainer(text)) {
            return put(name, text);
        }
        name(name).append(text);
        return this;
    }

    public JsonText putTexts(String name, List<String> texts) {
        name(name).append('[');
        for (int i = 0; i < texts.size(); i++) {
            out.append(i == 0 ? "" : ",");
            quote(texts.get(i));
        }
        out.append(']');
        return this;
    }

    public JsonText putObjects(String name, List<JsonText> objects) {
        name(name).append('[');
        for (int i = 0; i < objects.size(); i++) {
            out.append(i == 0 ? "" : ",").append(objects.get(i));
        }
        out.append(']');
        return this;
    }

    private StringBuilder name(String name) {
        out.append(out.length() == 1 ? "" : ",");
        quote(name);
        return out.append(':');
    }

    private void quote(String text) {
        out.append('"');
        text.codePoints().forEach(this::escape);
        out.append('"');
    }

    private void escape(int point) {
        if (point == '"' || point == '\\') {
            out.append('\\').append((char) point);
        } else if (point >= ' ' && point <= '~') {
            out.append((char) point);
        } else if (Character.getType(point) == Character.SURROGATE) {
            out.append('?'); // strict parsers refuse half a pair
        } else {
            for (char unit : Character.toChars(point)) {
                out.append("\\u").append(HexFormat.of().toHexDigits(unit));
            }
        }
    }

    @Override
    public String toString() {
        return out + "}";
    }
}
