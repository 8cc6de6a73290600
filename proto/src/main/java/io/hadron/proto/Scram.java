package io.hadron.proto;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys of SCRAM (RFC 5802) for access tokens. The verifier of a token holds the stored key and
 * the server key of SHA-256, and then those of SHA-512.
 */
public enum Scram {
    SHA_256(256, 0),
    SHA_512(512, 64);

    /** The fewest that Kafka's clients accept. A random token gains nothing from more. */
    public static final int ITERATIONS = 4096;

    private static final int SALT_BYTES = 16;

    private final int bits;
    private final int keyBytes;
    private final int position;

    Scram(int bits, int position) {
        this.bits = bits;
        this.keyBytes = bits / Byte.SIZE;
        this.position = position;
    }

    /** The salt depends only on the name, so it does not tell a stranger which tokens exist. */
    public static byte[] salt(String name) {
        return Arrays.copyOf(SHA_256.digest(("hadron-scram:" + name).getBytes(UTF_8)), SALT_BYTES);
    }

    /** Returns the verifier of a token. Takes a few milliseconds. */
    public static byte[] verifier(String name, String token) {
        ByteBuffer keys = ByteBuffer.allocate(2 * (SHA_256.keyBytes + SHA_512.keyBytes));
        for (Scram scram : values()) {
            byte[] salted = scram.stretch(token, salt(name));
            keys.put(scram.digest(scram.hmac(salted, "Client Key")));
            keys.put(scram.hmac(salted, "Server Key"));
        }
        return keys.array();
    }

    /** Returns true if the holder of the verifier's token has made the proof for this exchange. */
    public boolean accepts(byte[] verifier, String exchange, byte[] proof) {
        if (proof.length != keyBytes) {
            return false;
        }
        byte[] storedKey = keyAt(verifier, position);
        byte[] clientKey = hmac(storedKey, exchange);
        for (int i = 0; i < keyBytes; i++) {
            clientKey[i] ^= proof[i];
        }
        return MessageDigest.isEqual(digest(clientKey), storedKey);
    }

    /** Returns the signature by which the client recognizes the server. */
    public byte[] sign(byte[] verifier, String exchange) {
        return hmac(keyAt(verifier, position + keyBytes), exchange);
    }

    private byte[] keyAt(byte[] verifier, int from) {
        return Arrays.copyOfRange(verifier, from, from + keyBytes);
    }

    private byte[] stretch(String token, byte[] salt) {
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + bits)
                    .generateSecret(new PBEKeySpec(token.toCharArray(), salt, ITERATIONS, bits))
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    private byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA" + bits);
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    private byte[] digest(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-" + bits).digest(bytes);
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    private IllegalStateException unavailable(GeneralSecurityException cause) {
        return new IllegalStateException("this JVM cannot compute SCRAM-SHA-" + bits, cause);
    }
}
