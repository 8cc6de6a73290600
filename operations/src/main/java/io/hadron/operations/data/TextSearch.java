package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Finds a text in bytes by the method of Knuth, Morris and Pratt, whose time is linear for any
 * input.
 */
final class TextSearch {
    private final byte[] wanted;

    /** By the length of a partial match: the length that remains after a mismatch. */
    private final int[] fallback;

    TextSearch(String text) {
        wanted = text.getBytes(UTF_8);
        fallback = new int[wanted.length + 1];
        for (int i = 1; i < wanted.length; i++) {
            fallback[i + 1] = extend(fallback[i], wanted[i]);
        }
    }

    private int extend(int matched, byte next) {
        int length = matched;
        while (length > 0 && wanted[length] != next) {
            length = fallback[length];
        }
        return wanted[length] == next ? length + 1 : 0;
    }

    boolean isIn(@Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return false;
        }
        int matched = 0;
        for (int at = bytes.position(); at < bytes.limit() && matched < wanted.length; at++) {
            matched = extend(matched, bytes.get(at));
        }
        return matched == wanted.length;
    }
}
