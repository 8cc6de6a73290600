package io.hadron.server.peer;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret that all nodes of a cluster share. It never leaves the node: nodes exchange proofs,
 * each valid for one challenge only. While the secret is replaced, a node proves with its own
 * secret, and accepts proofs of a second one.
 */
public final class ClusterSecret {
    /** Length of a nonce in bytes. */
    public static final int NONCE_BYTES = 32;

    private static final String MAC = "HmacSHA256";
    private static final SecureRandom RANDOM = new SecureRandom();

    private final List<SecretKeySpec> keys;

    public ClusterSecret(String secret) {
        this(List.of(secret));
    }

    /**
     * @param secrets this node's secret, then the others that it accepts
     */
    public ClusterSecret(List<String> secrets) {
        if (secrets.isEmpty() || secrets.contains("")) {
            throw new IllegalArgumentException("the cluster secret is empty");
        }
        keys =
                secrets.stream()
                        .map(text -> new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), MAC))
                        .toList();
    }

    /** Makes a random nonce. */
    public static byte[] nonce() {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        return nonce;
    }

    /**
     * Proves knowledge of the secret.
     *
     * @param role purpose of the proof, which is invalid for any other
     * @param parts the messages of both sides; their lengths are part of the proof
     */
    public byte[] proof(String role, byte[]... parts) {
        return proof(keys.getFirst(), role, parts);
    }

    private static byte[] proof(SecretKeySpec key, String role, byte[]... parts) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(key);
            update(mac, role.getBytes(StandardCharsets.UTF_8));
            for (byte[] part : parts) {
                update(mac, part);
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + MAC, e);
        }
    }

    private static void update(Mac mac, byte[] part) {
        for (int shift = 24; shift >= 0; shift -= 8) {
            mac.update((byte) (part.length >>> shift));
        }
        mac.update(part);
    }

    /** Verifies a proof in constant time. */
    public boolean proves(byte[] proof, String role, byte[]... parts) {
        return keys.stream().anyMatch(key -> MessageDigest.isEqual(proof, proof(key, role, parts)));
    }

    @Override
    public String toString() {
        return "ClusterSecret[hidden]";
    }
}
