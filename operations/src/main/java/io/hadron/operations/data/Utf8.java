package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import org.jspecify.annotations.Nullable;

/** Examines UTF-8 without making a string of it. */
public final class Utf8 {
    private Utf8() {}

    public static boolean isValid(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && bytes[at] >= 0) {
            at++;
        }
        if (at == to) {
            return true;
        }
        CharsetDecoder decoder = UTF_8.newDecoder();
        ByteBuffer rest = ByteBuffer.wrap(bytes, at, to - at);
        CharBuffer ignored = CharBuffer.allocate(256);
        CoderResult result;
        do {
            result = decoder.decode(rest, ignored.clear(), true);
        } while (result.isOverflow());
        return !result.isError();
    }

    /** Copies at most this many bytes, and does not split a character. */
    static byte @Nullable [] head(@Nullable ByteBuffer bytes, int most) {
        if (bytes == null) {
            return null;
        }
        int length = Math.min(bytes.remaining(), most);
        while (length < bytes.remaining()
                && length > Math.max(0, most - 3)
                && (bytes.get(bytes.position() + length) & 0xc0) == 0x80) {
            length--;
        }
        byte[] copy = new byte[length];
        bytes.get(bytes.position(), copy);
        return copy;
    }
}
