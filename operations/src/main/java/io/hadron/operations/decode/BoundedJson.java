package io.hadron.operations.decode;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Collects the JSON of one value. A few bytes can stand for gigabytes, so its size is limited. */
final class BoundedJson extends OutputStream {
    private static final JsonFactory GENERATORS = new JsonFactory();

    private final ByteArrayOutputStream written = new ByteArrayOutputStream(256);
    private final int mostBytes;

    BoundedJson(int mostBytes) {
        this.mostBytes = mostBytes;
    }

    int mostBytes() {
        return mostBytes;
    }

    /** Emojis are not escaped, so that a search finds them. */
    JsonGenerator generator() throws IOException {
        return GENERATORS
                .createGenerator(this)
                .enable(JsonGenerator.Feature.COMBINE_UNICODE_SURROGATES_IN_UTF8);
    }

    @Override
    public void write(int one) throws Undecodable {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws Undecodable {
        if (length > mostBytes - written.size()) {
            throw new Undecodable("its JSON is larger than " + (mostBytes >> 20) + " MiB");
        }
        written.write(bytes, from, length);
    }

    byte[] bytes() {
        return written.toByteArray();
    }
}
