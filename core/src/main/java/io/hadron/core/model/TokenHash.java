package io.hadron.core.model;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HexFormat;

/** The SHA-256 of the secret of an access token or session, as four big-endian numbers. */
public record TokenHash(long first, long second, long third, long fourth)
        implements Comparable<TokenHash> {
    public static final int BYTES = 32;

    private static final Comparator<TokenHash> ORDER =
            Comparator.comparingLong(TokenHash::first)
                    .thenComparingLong(TokenHash::second)
                    .thenComparingLong(TokenHash::third)
                    .thenComparingLong(TokenHash::fourth);

    public static TokenHash of(byte[] sha256) {
        if (sha256.length != BYTES) {
            throw new IllegalArgumentException(
                    "the hash of a token has " + BYTES + " bytes, found " + sha256.length);
        }
        ByteBuffer in = ByteBuffer.wrap(sha256);
        return new TokenHash(in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }

    public byte[] bytes() {
        return ByteBuffer.allocate(BYTES)
                .putLong(first)
                .putLong(second)
                .putLong(third)
                .putLong(fourth)
                .array();
    }

    public String hex() {
        return HexFormat.of().formatHex(bytes());
    }

    @Override
    public int compareTo(TokenHash other) {
        return ORDER.compare(this, other);
    }

    /** Returns only the first bytes. */
    @Override
    public String toString() {
        return hex().substring(0, 8) + "...";
    }
}
