package io.hadron.core.model;

/**
 * A pattern of event types: words separated by dots, with {@code *} for one word and {@code >} for
 * all remaining words.
 */
public final class TypePattern {
    private static final int MAX_LENGTH = 255;

    private final String[] words;

    private TypePattern(String[] words) {
        this.words = words;
    }

    /** Parses a pattern, or throws IllegalArgumentException with a description of the error. */
    public static TypePattern parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "a pattern has at most " + MAX_LENGTH + " characters");
        }
        String[] words = text.split("\\.", -1);
        for (int i = 0; i < words.length; i++) {
            String word = words[i];
            boolean wild = word.contains("*") || word.contains(">");
            if (word.isEmpty()
                    || word.chars()
                            .anyMatch(
                                    c -> Character.isWhitespace(c) || Character.isISOControl(c))) {
                throw new IllegalArgumentException(
                        Names.quoted(text) + " has an empty word, a space or a control character");
            }
            if (wild && (word.length() > 1 || (word.equals(">") && i < words.length - 1))) {
                throw new IllegalArgumentException(
                        Names.quoted(text)
                                + ": * and > stand for whole words, and > must be the last word");
            }
        }
        return new TypePattern(words);
    }

    public boolean matches(String type) {
        int at = 0;
        for (String word : words) {
            if (at > type.length()) {
                return false;
            }
            if (word.equals(">")) {
                return at < type.length();
            }
            int dot = type.indexOf('.', at);
            int end = dot < 0 ? type.length() : dot;
            boolean same =
                    word.equals("*")
                            ? end > at
                            : end - at == word.length() && type.startsWith(word, at);
            if (!same) {
                return false;
            }
            at = end + 1;
        }
        return at > type.length();
    }

    /** Tells whether some type matches both patterns. */
    public boolean overlaps(TypePattern other) {
        for (int i = 0; i < Math.min(words.length, other.words.length); i++) {
            String own = words[i];
            String theirs = other.words[i];
            if (own.equals(">") || theirs.equals(">")) {
                return true;
            }
            if (!own.equals(theirs) && !own.equals("*") && !theirs.equals("*")) {
                return false;
            }
        }
        return words.length == other.words.length;
    }
}
