package io.hadron.core.tier;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The file that marks a bucket as a cluster's tier. It has one line, with a random UUID. */
public final class IdentityFile {
    /** No more than this is read. */
    public static final int MOST_BYTES = 64;

    private IdentityFile() {}

    public static String name(UUID cluster) {
        return cluster + "/identity";
    }

    public static byte[] encode(UUID identity) {
        return (identity + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns null if the bytes are no identity. */
    public static @Nullable UUID decode(ByteBuffer bytes) {
        String line = StandardCharsets.US_ASCII.decode(bytes).toString().strip();
        return line.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
                ? UUID.fromString(line)
                : null;
    }
}
