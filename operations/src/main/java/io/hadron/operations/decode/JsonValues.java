package io.hadron.operations.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.hadron.operations.Json;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Values of a JSON Schema. They are JSON already, and are not validated against the schema. */
final class JsonValues implements ValueFormat {
    @Override
    public String name() {
        return "json";
    }

    /** Drops white space and needless escapes, so that one search fits all writers. */
    @Override
    public void write(byte[] payload, BoundedJson out) throws IOException {
        try (JsonParser in =
                        Json.parser(
                                UTF_8.newDecoder().decode(ByteBuffer.wrap(payload)).toString());
                JsonGenerator json = out.generator()) {
            do {
                JsonToken token = in.nextToken();
                if (token == null) {
                    throw new EOFException();
                }
                if (token.isNumeric()) {
                    json.writeNumber(in.getText());
                } else {
                    json.copyCurrentEvent(in);
                }
            } while (!in.getParsingContext().inRoot());
            if (in.nextToken() != null) {
                throw new IOException("text follows the value");
            }
        }
    }
}
