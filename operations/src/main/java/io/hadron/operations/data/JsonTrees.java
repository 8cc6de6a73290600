package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Message;
import io.hadron.operations.Json;
import io.hadron.operations.LazyJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Works on trees of a record's contents. A tree can be forty times as large as its text, so one
 * thread at a time builds them.
 */
final class JsonTrees {
    /** A value as a part of other JSON. If it is exact, parsing that JSON gives the same bytes. */
    record Embedded(JsonNode json, boolean exact) {}

    private JsonTrees() {}

    /** Compares two texts by value. Embedding may change the spelling of a number. */
    static synchronized boolean same(byte[] one, byte[] other) throws JsonProcessingException {
        return Json.parse(new String(one, UTF_8))
                .equals(JsonTrees::compare, Json.parse(new String(other, UTF_8)));
    }

    private static int compare(JsonNode a, JsonNode b) {
        if (a.isNumber() && b.isNumber()) {
            return a.decimalValue().compareTo(b.decimalValue());
        }
        return a.equals(b) ? 0 : 1;
    }

    static synchronized List<String> texts(String array) throws JsonProcessingException {
        return Json.texts(Json.parse(array));
    }

    /**
     * Returns null if the value is not JSON.
     *
     * @param lazy keep only bytes, since a slow reader holds the result for a long time
     */
    static synchronized @Nullable Embedded embed(Message message, boolean lazy) {
        byte[] value = message.value();
        String text = value == null ? null : RecordJson.text(value);
        JsonNode tree = text == null ? null : parse(text);
        if (value == null || text == null || tree == null) {
            return null;
        }
        boolean oneLine = text.indexOf('\n') < 0 && text.indexOf('\r') < 0;
        if (oneLine && !tree.isTextual() && !tree.isNull() && text.equals(text.strip())) {
            return new Embedded(lazy ? raw(value) : Json.raw(text), true);
        }
        return new Embedded(lazy ? raw(compact(tree)) : tree, false);
    }

    private static @Nullable JsonNode parse(String text) {
        try {
            JsonNode node = Json.parse(text);
            return node.isMissingNode() ? null : node;
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    private static byte[] compact(JsonNode tree) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            Json.write(tree, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private static JsonNode raw(byte[] json) {
        return LazyJson.of((out, _) -> {
            Reader text = new InputStreamReader(new ByteArrayInputStream(json), UTF_8);
            char[] part = new char[512];
            out.writeRawValue("");
            for (int length = text.read(part); length > 0; length = text.read(part)) {
                out.writeRaw(part, 0, length);
            }
        });
    }
}
