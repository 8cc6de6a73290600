package io.hadron.proto;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;

/** Draws and hashes access tokens. A client draws a token, and the cluster stores only its hash. */
public final class AccessTokens {
    /** A gateway sends this text for a caller without a token. No node accepts it as one. */
    public static final String ABSENT = "anonymous";

    /** Lets secret scanners find a token. */
    public static final String PREFIX = "hadron_";

    /** The longest token that a node reads. Signed tokens can be this large. */
    public static final int MAX_BYTES = 16 << 10;

    private static final int RANDOM_BYTES = 32;

    private AccessTokens() {}

    /** Returns a new token. Hexadecimal digits need no quotes in a shell, a URL or YAML. */
    public static String draw() {
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        return PREFIX + HexFormat.of().formatHex(random);
    }

    /** Returns true if the text has the form of a token from {@link #draw}. */
    public static boolean isDrawn(String text) {
        return text.length() == PREFIX.length() + 2 * RANDOM_BYTES
                && text.startsWith(PREFIX)
                && text.chars().skip(PREFIX.length()).allMatch(HexFormat::isHexDigit);
    }

    /** Removes drawn and signed tokens from a message. People type them in the wrong place. */
    public static String hide(String message) {
        return message.replaceAll(
                "hadron_\\p{XDigit}{40,}|\\beyJ[\\w-]++\\.eyJ[\\w.-]++", "(a token)");
    }

    /** Returns the SHA-256 of the whole token in UTF-8. */
    public static byte[] hash(String token) {
        try {
            return MessageDigest.getInstance("SHA-256")
                    .digest(token.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
