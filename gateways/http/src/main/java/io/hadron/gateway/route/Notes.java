package io.hadron.gateway.route;

import io.hadron.operations.Json;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;

/** The messages that a command would print on standard error. Thread-safe. */
final class Notes {
    /** A default nginx allows 4 KiB for all headers of an answer. */
    private static final int HEADER_CHARS = 2_000;

    private static final int NOTE_CHARS = 600;
    private static final int MOST = 20;

    private final List<String> texts = new ArrayList<>();
    private int count;

    synchronized void add(String text) {
        if (count++ < MOST) {
            texts.add(text.length() > NOTE_CHARS ? text.substring(0, NOTE_CHARS) + "..." : text);
        }
    }

    synchronized boolean isEmpty() {
        return count == 0;
    }

    /** Returns a JSON array in printable ASCII. */
    synchronized String header(UnaryOperator<String> reword) {
        List<String> shown = new ArrayList<>();
        int length = 0;
        for (String text : texts) {
            String quoted = ascii(Json.quoted(reword.apply(text)));
            if (length + quoted.length() <= HEADER_CHARS) {
                length += quoted.length();
                shown.add(quoted);
            }
        }
        if (shown.size() < count) {
            shown.add(Json.quoted("Notes left out: " + (count - shown.size())));
        }
        return "[" + String.join(",", shown) + "]";
    }

    private static String ascii(String json) {
        StringBuilder out = new StringBuilder();
        json.chars()
                .forEach(c ->
                        out.append(
                                c < 0x7f
                                        ? Character.toString(c)
                                        : "\\u" + HexFormat.of().toHexDigits((char) c)));
        return out.toString();
    }
}
