package io.hadron.core.model;

/** Writes any text on one line, as YAML reads it back. */
public final class QuotedText {
    private QuotedText() {}

    /** Returns the text in double quotes, with escapes for unprintable characters. */
    public static String of(String text) {
        StringBuilder out = new StringBuilder("\"");
        for (int c : text.codePoints().toArray()) {
            switch (c) {
                case '"', '\\' -> out.append('\\').appendCodePoint(c);
                case '\n' -> out.append("\\n");
                case '\t' -> out.append("\\t");
                default ->
                        out.append(
                                c > 0xffff || Labels.isAllowed(c)
                                        ? Character.toString(c)
                                        : Names.escaped((char) c));
            }
        }
        return out.append('"').toString();
    }
}
