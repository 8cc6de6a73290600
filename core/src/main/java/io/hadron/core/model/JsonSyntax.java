package io.hadron.core.model;

import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks a text against the grammar of RFC 8259. Nodes have no library for JSON. */
final class JsonSyntax {
    private static final int MOST_DEPTH = 200;
    private static final Pattern LITERAL =
            Pattern.compile(
                    "true|false|null|-?(?:0|[1-9][0-9]*+)(?:\\.[0-9]++)?(?:[eE][+-]?[0-9]++)?");
    private static final Pattern ESCAPE = Pattern.compile("[\"\\\\/bfnrt]|u[0-9a-fA-F]{4}");

    private final String text;
    private int at;

    private JsonSyntax(String text) {
        this.text = text;
    }

    /** Tells whether the text is one object or array, nested at most 200 deep. */
    static boolean isContainer(String text) {
        JsonSyntax syntax = new JsonSyntax(text);
        return (syntax.peek() == '{' || syntax.peek() == '[')
                && syntax.value(0)
                && syntax.peek() < 0;
    }

    private boolean value(int depth) {
        if (take('{')) {
            return items(
                    '}', () -> string() && take(':') && depth < MOST_DEPTH && value(depth + 1));
        }
        if (take('[')) {
            return items(']', () -> depth < MOST_DEPTH && value(depth + 1));
        }
        return peek() == '"' ? string() : take(LITERAL);
    }

    private boolean items(char end, BooleanSupplier item) {
        if (take(end)) {
            return true;
        }
        do {
            if (!item.getAsBoolean()) {
                return false;
            }
        } while (take(','));
        return take(end);
    }

    private boolean string() {
        boolean open = take('"');
        while (open && at < text.length()) {
            char next = text.charAt(at++);
            if (next == '"') {
                return true;
            }
            open = next == '\\' ? take(ESCAPE) : next >= ' ';
        }
        return false;
    }

    private boolean take(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        boolean found = matcher.lookingAt();
        at = found ? matcher.end() : at;
        return found;
    }

    private boolean take(char wanted) {
        boolean found = peek() == wanted;
        at += found ? 1 : 0;
        return found;
    }

    /** Skips white space, and returns the next character or -1. */
    private int peek() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at < text.length() ? text.charAt(at) : -1;
    }
}
