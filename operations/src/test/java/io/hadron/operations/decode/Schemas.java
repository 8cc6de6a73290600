package io.hadron.operations.decode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.Message;
import io.hadron.operations.Json;
import io.hadron.operations.data.RecordCopy;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A registry in memory, on a clock of its own. */
final class Schemas implements SchemaSource {
    final AtomicLong nanos = new AtomicLong();
    final SchemaCache cache = new SchemaCache(1 << 20, nanos::get);
    final RecordDecoder decoder = new RecordDecoder(cache, this, null);
    int reads;
    boolean hangs;

    private final Map<String, String> bodies = new HashMap<>();

    /** Stores a schema under an id or a subject. Single quotes stand for double ones. */
    void put(String name, String type, String text, String... references) {
        ObjectNode body =
                Json.object().put("schemaType", type).put("schema", text.replace('\'', '"'));
        for (String each : references) {
            body.withArray("references")
                    .addObject()
                    .put("name", each)
                    .put("subject", each)
                    .put("version", 1);
        }
        bodies.put(name, Json.compact(body));
    }

    @Override
    public String read(String subject, int number) throws Undecodable {
        reads++;
        if (hangs) {
            pass(5);
            throw new Undecodable("no answer", true);
        }
        String body = bodies.get(subject.isEmpty() ? Integer.toString(number) : subject);
        if (body == null) {
            throw new Undecodable("no such schema");
        }
        return body;
    }

    void pass(int seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    static byte[] framed(int id, String hex) {
        return HexFormat.of()
                .parseHex("00" + HexFormat.of().toHexDigits(id) + hex.replace(" ", ""));
    }

    static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(UTF_8));
    }

    static Message message(byte[] key, byte[] value) {
        return new DecodedMessage(
                RecordCopy.tooLarge("default/orders", 0, 0),
                new DecodedMessage.Part(key == null ? null : ByteBuffer.wrap(key), null),
                new DecodedMessage.Part(ByteBuffer.wrap(value), null));
    }

    /** Returns the JSON, with single quotes. */
    String json(int id, String hex) {
        Message shown = decoder.decode(message(null, framed(id, hex)));
        assertThat(SchemaNotes.ofValue(shown).error()).isNull();
        return shown.valueText().replace('"', '\'');
    }

    /** Expects the bytes unchanged, and returns the cause. */
    String cause(int id, String hex) {
        Message shown = decoder.decode(message(null, framed(id, hex)));
        assertThat(shown.value()).isEqualTo(framed(id, hex));
        return SchemaNotes.ofValue(shown).error();
    }
}
