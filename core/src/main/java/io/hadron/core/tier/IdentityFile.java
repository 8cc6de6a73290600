package io.hadron.core.tier;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The file that marks a bucket as a cluster's tier. It has one line, with a random UUID and its
 * checksum. Without the checksum, one bad read could commit a wrong identity for ever.
 */
public final class IdentityFile {
    /** No more than this is read. */
    public static final int MOST_BYTES = 64;

    private IdentityFile() {}

    public static String name(UUID cluster) {
        return cluster + "/identity";
    }

    public static String line(UUID identity) {
        CRC32C checksum = new CRC32C();
        checksum.update(identity.toString().getBytes(StandardCharsets.US_ASCII));
        return identity + "." + HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    public static byte[] encode(UUID identity) {
        return (line(identity) + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns null if the bytes are no identity. */
    public static @Nullable UUID decode(ByteBuffer bytes) {
        String line = StandardCharsets.US_ASCII.decode(bytes).toString().strip();
        if (!line.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}[.][0-9a-f]{8}")) {
            return null;
        }
        UUID identity = UUID.fromString(line.substring(0, line.indexOf('.')));
        return line.equals(line(identity)) ? identity : null;
    }
}
