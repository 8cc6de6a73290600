package io.hadron.operations.data;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import io.hadron.operations.Json;
import java.io.IOException;

/**
 * Parses valid UTF-8, and knows the place of each value in it.
 *
 * <p>Jackson's parser of bytes has these places too. But it keeps all field names in a table, and
 * copies the table for each line with a new name.
 */
public final class JsonInput extends JsonParserDelegate {
    private final byte[] input;
    private int index;
    private long charsBeforeIndex;

    public JsonInput(byte[] input, int from, int to) throws IOException {
        super(Json.parser(input, from, to));
        this.input = input;
        this.index = from;
    }

    /** Returns the value that begins at the current token, and skips its children. */
    public JsonSlice slice() throws IOException {
        JsonToken first = currentToken();
        int from = indexOf(currentTokenLocation());
        if (first.isStructStart()) {
            skipChildren();
            return new JsonSlice(first, input, from, indexOf(currentLocation()), false);
        }
        if (first != JsonToken.VALUE_STRING) {
            return new JsonSlice(first, input, from, from + getTextLength(), false);
        }
        boolean escaped = false;
        int to = from + 1;
        for (; to < input.length && input[to] != '"'; to++) {
            if (input[to] == '\\') {
                escaped = true;
                to++;
            }
        }
        return new JsonSlice(first, input, from, to + 1, escaped);
    }

    /** Converts a count of characters to an index of the input. Locations only move forwards. */
    private int indexOf(JsonLocation location) {
        long chars = location.getCharOffset();
        while (charsBeforeIndex < chars) {
            int lead = input[index] & 0xff;
            int bytes = lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
            index += bytes;
            charsBeforeIndex += bytes == 4 ? 2 : 1;
        }
        return index;
    }
}
