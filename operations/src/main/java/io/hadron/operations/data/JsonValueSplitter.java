package io.hadron.operations.data;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.hadron.operations.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Finds the elements of JSON arrays, and values that follow each other, byte by byte. It leaves the
 * inside of a value to a parser. Not thread-safe.
 */
public final class JsonValueSplitter {
    private static final int HEAD_BYTES = 64 << 10;

    /** From this length on, a head without a line end may be cut off within a word. */
    private static final int LONG_LINE_BYTES = 512;

    private boolean inArray;
    private boolean inValue;
    private boolean inText;
    private boolean escaped;
    private int depth;

    /**
     * Tells whether an input that begins with these bytes is JSON whose values are not its lines.
     *
     * @param ofObjects whether records must be objects, so that an array on one line is no record
     */
    public static boolean isNeeded(byte[] head, boolean ofObjects) {
        int length = Math.min(head.length, HEAD_BYTES);
        int lineEnd = LineFeeds.first(head, 0, length);
        if (lineEnd > 1 && head[0] == '{' && head[lineEnd - 1] == '}') {
            return false; // the usual case needs no parser
        }
        String text = new String(head, 0, length, StandardCharsets.UTF_8).stripLeading();
        if (!text.startsWith("[") && !text.startsWith("{")) {
            return false;
        }
        byte[] valid = text.getBytes(StandardCharsets.UTF_8);
        try (JsonParser parser = Json.parser(valid, 0, valid.length)) {
            JsonToken first = parser.nextToken();
            parser.skipChildren();
            return parser.currentLocation().getLineNr() > 1
                    || (ofObjects && first == JsonToken.START_ARRAY);
        } catch (JsonProcessingException e) {
            // A first line that is a valid start of JSON belongs to a longer value, even if that
            // has a flaw further on.
            JsonLocation at = e.getLocation();
            boolean cut =
                    length >= LONG_LINE_BYTES
                            && at != null
                            && at.getCharOffset() >= text.length() - "false".length();
            return (at != null && at.getLineNr() > 1) || (cut && ofObjects && text.startsWith("["));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Takes the next byte, and returns whether it belongs to a value. A value ends when {@link
     * #isInValue} turns false.
     */
    public boolean take(byte next) {
        if (inText) {
            inText = escaped || next != '"';
            escaped = !escaped && next == '\\';
            inValue = inText || depth > 0;
            return true;
        }
        if (depth == 0
                && (next == ','
                        || next == ']'
                        || (next >= 0 && next <= ' ')
                        || (next == '[' && !inArray))) {
            inArray = next == '[' || (inArray && next != ']');
            inValue = false;
            return false;
        }
        inText = next == '"';
        boolean closes = depth > 0 && (next == '}' || next == ']');
        depth += closes ? -1 : next == '{' || next == '[' ? 1 : 0;
        inValue = !closes || depth > 0;
        return true;
    }

    boolean isInText() {
        return inText;
    }

    public boolean isInValue() {
        return inValue;
    }

    /** Tells whether the input may end here. */
    public boolean isComplete() {
        return !inArray && !inText && depth == 0;
    }
}
