package io.hadron.proto;

import org.jspecify.annotations.Nullable;

/**
 * The rules for topics: words separated by dots. In a pattern, {@code *} stands for one word and
 * {@code >} for all remaining words.
 */
public final class TopicNames {
    /** The longest topic, pattern or queue name, in characters. */
    public static final int MAX_LENGTH = 255;

    /** The largest message, and the largest batch of messages, in bytes. */
    public static final int MAX_BATCH_BYTES = 512 << 10;

    private TopicNames() {}

    /** Returns true for the broker's own topics. No wildcard stands for their first word. */
    public static boolean isSystem(String topic) {
        return topic.startsWith("_hadron.");
    }

    /** Returns true if the outer pattern matches every topic that the inner one matches. */
    public static boolean covers(String outer, String inner) {
        if (isSystem(inner) && !isSystem(outer)) {
            return false;
        }
        int out = 0;
        int in = 0;
        while (out <= outer.length() && in <= inner.length()) {
            if (outer.startsWith(">", out)) {
                return true;
            }
            int outLength = wordLength(outer, out);
            int inLength = wordLength(inner, in);
            boolean fits =
                    outer.startsWith("*", out)
                            ? !inner.startsWith(">", in)
                            : outLength == inLength
                                    && outer.regionMatches(out, inner, in, inLength);
            if (!fits) {
                return false;
            }
            out += outLength + 1;
            in += inLength + 1;
        }
        return out > outer.length() && in > inner.length();
    }

    private static int wordLength(String text, int from) {
        int dot = text.indexOf('.', from);
        return (dot < 0 ? text.length() : dot) - from;
    }

    /** Returns why the text is no topic, or no pattern; null if it is one. */
    public static @Nullable String problem(String text, boolean pattern) {
        if (text.length() > MAX_LENGTH) {
            return "a topic has at most " + MAX_LENGTH + " characters";
        }
        int word = 0;
        for (int i = 0; i <= text.length(); i++) {
            char c = i < text.length() ? text.charAt(i) : '.';
            if (c == '.') {
                if (i == word) {
                    return "a topic consists of words with single dots between them";
                }
                word = i + 1;
            } else if (c <= ' '
                    || (c >= 0x7f && (Character.isISOControl(c) || Character.isSpaceChar(c)))) {
                return "a topic has no spaces or control characters";
            } else if (c == '*' || c == '>') {
                boolean last = i + 1 == text.length();
                if (!pattern) {
                    return "only subscriptions may have * and >";
                }
                if (i != word || !(last || (c == '*' && text.charAt(i + 1) == '.'))) {
                    return "* and > stand for whole words, and > must be the last word";
                }
            }
        }
        return null;
    }
}
