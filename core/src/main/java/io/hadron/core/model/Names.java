package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The rules for names. Each check returns a sentence that describes the error, so that a caller can
 * list all errors of a document.
 */
public final class Names {
    /** Longest name of a namespace, a node or a branch, in characters. */
    public static final int MAX_SHORT = 63;

    /** Longest name of a stream, in characters. Kafka's topics have the same limit. */
    public static final int MAX_STREAM = 249;

    /** Longest name of any other object, in characters. */
    public static final int MAX_LONG = 100;

    private static final int SHOWN = 40;

    private Names() {}

    /** Returns the error in a namespace name, or null if the name is valid. */
    public static @Nullable String namespaceProblem(String name) {
        String length = lengthProblem(name, MAX_SHORT);
        if (length != null) {
            return length;
        }
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (!isLower(c) && !isDigit(c) && c != '-') {
                return "only a-z, 0-9 and - are allowed, found " + shown(c);
            }
        }
        return name.startsWith("-") || name.endsWith("-")
                ? "a hyphen may not be the first or last character"
                : null;
    }

    /** Returns the error in the name of a stream, or null if the name is valid. */
    public static @Nullable String streamProblem(String name) {
        return problem(name, MAX_STREAM);
    }

    /** Returns the error in the name of any other object, or null if the name is valid. */
    public static @Nullable String objectProblem(String name) {
        return problem(name, MAX_LONG);
    }

    private static @Nullable String problem(String name, int max) {
        String length = lengthProblem(name, max);
        if (length != null) {
            return length;
        }
        for (int i = 0; i < name.length(); i++) {
            if (!isNameCharacter(name.charAt(i))) {
                return "only a-z, A-Z, 0-9, -, _ and . are allowed, found " + shown(name.charAt(i));
            }
        }
        // Tools that turn names into paths would read "." and ".." as directories.
        return name.equals(".") || name.equals("..") ? "'.' and '..' are reserved" : null;
    }

    /**
     * Quotes user input for a message: shortens it and escapes all characters other than printable
     * ASCII.
     */
    public static String quoted(String text) {
        StringBuilder out = new StringBuilder("'");
        for (int i = 0; i < text.length() && i < SHOWN; i++) {
            char c = text.charAt(i);
            out.append(c >= ' ' && c < 127 ? String.valueOf(c) : escaped(c));
        }
        return out.append(text.length() > SHOWN ? "...'" : "'").toString();
    }

    static boolean isNameCharacter(char c) {
        return isLower(c)
                || (c >= 'A' && c <= 'Z')
                || isDigit(c)
                || c == '-'
                || c == '_'
                || c == '.';
    }

    private static @Nullable String lengthProblem(String name, int max) {
        if (name.isEmpty()) {
            return "it is empty";
        }
        return name.length() > max
                ? "it has " + name.length() + " characters, " + max + " are allowed"
                : null;
    }

    private static boolean isLower(char c) {
        return c >= 'a' && c <= 'z';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static String shown(char c) {
        return c > ' ' && c < 127 ? "'" + c + "'" : escaped(c);
    }

    static String escaped(char c) {
        String hex = Integer.toHexString(c);
        return "\\u" + "0".repeat(4 - hex.length()) + hex;
    }
}
