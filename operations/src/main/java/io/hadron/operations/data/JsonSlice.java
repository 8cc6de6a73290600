package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value at its place in UTF-8 input. Numbers keep their digits, and a large string needs no
 * memory beside its bytes. Use a slice only after the parser has passed it, since the parser checks
 * strings while it skips them.
 */
public final class JsonSlice {
    private final JsonToken first;
    private final byte[] input;
    private final int from;
    private final int to;
    private final boolean escaped;

    JsonSlice(JsonToken first, byte[] input, int from, int to, boolean escaped) {
        this.first = first;
        this.input = input;
        this.from = from;
        this.to = to;
        this.escaped = escaped;
    }

    public boolean isNull() {
        return first == JsonToken.VALUE_NULL;
    }

    public boolean isText() {
        return first == JsonToken.VALUE_STRING;
    }

    public boolean isContainer() {
        return first.isStructStart();
    }

    public int length() {
        return to - from;
    }

    /** Returns the JSON as it is written, a string with its quotes. */
    public byte[] written() {
        return Arrays.copyOfRange(input, from, to);
    }

    /** Returns a field of an object; null = no object, or no such field. */
    @Nullable JsonSlice field(String name) throws IOException {
        if (first != JsonToken.START_OBJECT) {
            return null;
        }
        JsonSlice found = null;
        try (JsonInput in = new JsonInput(input, from, to)) {
            in.nextToken();
            for (String each = in.nextFieldName(); each != null; each = in.nextFieldName()) {
                in.nextToken();
                JsonSlice value = in.slice();
                found = each.equals(name) ? value : found;
            }
        }
        return found;
    }

    /**
     * Returns the contents of a string, and other JSON as it is written. Failures name the field.
     */
    public byte[] bytes(String field) {
        if (!isText()) {
            return written();
        }
        return escaped ? unescaped(field) : Arrays.copyOfRange(input, from + 1, to - 1);
    }

    public String text(String field) {
        return new String(bytes(field), UTF_8);
    }

    public byte[] base64(String field) {
        try {
            return Base64.getDecoder().decode(bytes(field));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the field " + field + " is not Base64", e);
        }
    }

    /** Compares two texts by value without building trees, so the order of fields counts. */
    static boolean sameTokens(byte[] one, byte[] other) throws IOException {
        try (JsonInput a = new JsonInput(one, 0, one.length);
                JsonInput b = new JsonInput(other, 0, other.length)) {
            a.nextToken();
            b.nextToken();
            while (a.hasCurrentToken() && b.hasCurrentToken()) {
                boolean texts =
                        a.hasToken(JsonToken.VALUE_STRING) && b.hasToken(JsonToken.VALUE_STRING);
                JsonSlice left = texts ? a.slice() : null;
                JsonSlice right = texts ? b.slice() : null;
                if (!texts && !sameToken(a, b)) {
                    return false;
                }
                a.nextToken();
                b.nextToken();
                if (left != null
                        && right != null
                        && !Arrays.equals(left.bytes("value"), right.bytes("value"))) {
                    return false;
                }
            }
            return a.currentToken() == b.currentToken();
        }
    }

    private static boolean sameToken(JsonParser a, JsonParser b) throws IOException {
        if (a.currentToken() == b.currentToken() && a.getText().equals(b.getText())) {
            return true;
        }
        // The time to convert a number grows with the square of its length.
        return a.currentToken().isNumeric()
                && b.currentToken().isNumeric()
                && a.getTextLength() + b.getTextLength() < 2_000
                && a.getDecimalValue().compareTo(b.getDecimalValue()) == 0;
    }

    private byte[] unescaped(String field) {
        byte[] out = new byte[length()];
        int size = 0;
        for (int at = from + 1; at < to - 1; ) {
            if (input[at] != '\\') {
                out[size++] = input[at++];
            } else if (input[at + 1] != 'u') {
                out[size++] = meaning(input[at + 1]);
                at += 2;
            } else {
                String character = characterAt(at);
                byte[] bytes =
                        Character.isSurrogate(character.charAt(0))
                                ? EventJson.utf8(field, character)
                                : character.getBytes(UTF_8);
                System.arraycopy(bytes, 0, out, size, bytes.length);
                size += bytes.length;
                at += 6 * character.length();
            }
        }
        return Arrays.copyOf(out, size);
    }

    private static byte meaning(byte escape) {
        return switch (escape) {
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            default -> escape;
        };
    }

    /** Reads one numeric escape, or the two of a surrogate pair. */
    private String characterAt(int at) {
        char unit = unitAt(at);
        boolean pair =
                Character.isHighSurrogate(unit) && input[at + 6] == '\\' && input[at + 7] == 'u';
        return pair ? new String(new char[] {unit, unitAt(at + 6)}) : String.valueOf(unit);
    }

    private char unitAt(int at) {
        int unit = 0;
        for (int i = at + 2; i < at + 6; i++) {
            unit = (unit << 4) | HexFormat.fromHexDigit(input[i]);
        }
        return (char) unit;
    }
}
