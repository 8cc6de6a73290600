package io.hadron.worker.plan;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/** Short forms of ids. They are stored, so the function never changes. */
public final class Hashes {
    /** The length of {@link #wide}. */
    public static final int WIDE_BYTES = 16;

    private Hashes() {}

    /** The first 128 bits of the text's SHA-256. */
    public static byte[] wide(String text) {
        try {
            return Arrays.copyOf(
                    MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), WIDE_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    /** The first 64 bits of the text's SHA-256. */
    public static long narrow(String text) {
        return ByteBuffer.wrap(wide(text)).getLong();
    }
}
