package io.hadron.server.auth;

import io.hadron.core.model.PasswordHash;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Argon2id hashes in the PHC string format. A hash names its cost, so a later build can raise it.
 */
final class Argon2 {
    private static final int MEMORY_KIB = 19 << 10;
    private static final int PASSES = 2;
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;
    private static final Pattern FORMAT =
            Pattern.compile("[$]argon2id[$]v=19[$]m=([0-9]+),t=([0-9]+),p=1[$]([^$]+)[$]([^$]+)");

    /** Costs as much to check as a user's hash, and matches no password. */
    static final PasswordHash DECOY = encode(new byte[SALT_BYTES], new byte[HASH_BYTES]);

    private Argon2() {}

    static PasswordHash hash(String password) {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        return encode(salt, derive(password, salt, MEMORY_KIB, PASSES));
    }

    static boolean matches(String password, PasswordHash hash) {
        Matcher parts = FORMAT.matcher(hash.encoded());
        if (!parts.matches()) {
            throw new IllegalStateException("a stored password hash has an unknown format");
        }
        Base64.Decoder base64 = Base64.getDecoder();
        byte[] derived =
                derive(
                        password,
                        base64.decode(parts.group(3)),
                        Integer.parseInt(parts.group(1)),
                        Integer.parseInt(parts.group(2)));
        return MessageDigest.isEqual(derived, base64.decode(parts.group(4)));
    }

    private static byte[] derive(String password, byte[] salt, int memoryKib, int passes) {
        Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(
                new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                        .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                        .withMemoryAsKB(memoryKib)
                        .withIterations(passes)
                        .withParallelism(1)
                        .withSalt(salt)
                        .build());
        // Keyboards differ in how they compose letters with accents.
        String composed = Normalizer.normalize(password, Normalizer.Form.NFC);
        byte[] derived = new byte[HASH_BYTES];
        generator.generateBytes(composed.getBytes(StandardCharsets.UTF_8), derived);
        return derived;
    }

    private static PasswordHash encode(byte[] salt, byte[] hash) {
        Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
        return new PasswordHash(
                String.join(
                        "$",
                        "$argon2id",
                        "v=19",
                        "m=" + MEMORY_KIB + ",t=" + PASSES + ",p=1",
                        base64.encodeToString(salt),
                        base64.encodeToString(hash)));
    }
}
