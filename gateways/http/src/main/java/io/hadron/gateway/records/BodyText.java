package io.hadron.gateway.records;

import io.hadron.gateway.route.ApiFailure;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.TextStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * Turns a body of JSON into UTF-8, as the command line does with files: it may be compressed, or
 * UTF-16.
 */
final class BodyText {
    private static final int UNPACKING_BYTES = 256 << 10;

    private BodyText() {}

    static boolean hasMark(byte[] text, int at) {
        return text.length - at >= 3
                && text[at] == (byte) 0xef
                && text[at + 1] == (byte) 0xbb
                && text[at + 2] == (byte) 0xbf;
    }

    static byte[] of(Request request) {
        String encoding =
                Objects.requireNonNullElse(request.header("Content-Encoding"), "identity");
        if (!Set.of("identity", "gzip", "zstd").contains(encoding.toLowerCase(Locale.ROOT))) {
            throw OperationFailure.usage(
                    "the Content-Encoding is unknown", "Use gzip, zstd, or no compression.");
        }
        byte[] body = request.body();
        byte[] text =
                body.length == 0 || body[0] == '{' || body[0] == '['
                        ? body
                        : converted(request, body);
        if (text.length > 1 && (text[0] == 0 || text[1] == 0)) {
            throw OperationFailure.usage(
                    "the body looks like UTF-16 without a byte-order mark", "Send it as UTF-8.");
        }
        return text;
    }

    /** Measures the text first, so that its memory is charged before it is allocated. */
    private static byte[] converted(Request request, byte[] body) {
        request.charge(UNPACKING_BYTES);
        try {
            long size;
            try (InputStream in = new TextStream(new ByteArrayInputStream(body))) {
                size = in.skip(Route.MAX_BODY_BYTES + 1);
            }
            if (size > Route.MAX_BODY_BYTES) {
                throw ApiFailure.tooLarge(
                        "the unpacked body is larger than 8 MiB", "Send it in several requests.");
            }
            request.charge(size);
            byte[] text = new byte[(int) size];
            try (InputStream in = new TextStream(new ByteArrayInputStream(body))) {
                in.readNBytes(text, 0, text.length);
            }
            return text;
        } catch (IOException e) {
            throw Body.malformed("the body cannot be read", e);
        }
    }
}
