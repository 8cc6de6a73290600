package io.hadron.server.auth;

import io.hadron.core.cluster.AccessView;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.TokenHash;
import io.hadron.proto.AccessTokens;

/**
 * The form in which the metadata keeps the secret of a token.
 *
 * <p>A token with a verifier is stored under the hash of its hash. HMAC replaces a long key by its
 * hash, so the plain hash would let each reader of a disk or a backup pass SCRAM-SHA-256.
 */
public record StoredSecret(TokenHash hash, ScramVerifier verifier) {
    /** Chooses the form for a new token. A repeated or revoked secret keeps the one that it has. */
    public static StoredSecret of(MetadataView view, TokenHash plain, ScramVerifier verifier) {
        return verifier.isPresent()
                        && view.featureLevel() >= FeatureLevel.FROM_KAFKA
                        && !isKnown(view.access(), plain)
                ? new StoredSecret(hashAgain(plain), verifier)
                : new StoredSecret(find(view.access(), plain), ScramVerifier.NONE);
    }

    /** Returns the hash under which the metadata knows a secret, or else the plain one. */
    static TokenHash find(AccessView access, TokenHash plain) {
        if (isKnown(access, plain)) {
            return plain;
        }
        TokenHash twice = hashAgain(plain);
        return isKnown(access, twice) ? twice : plain;
    }

    private static boolean isKnown(AccessView access, TokenHash hash) {
        return access.token(hash) != null
                || access.session(hash) != null
                || access.wasRevoked(hash);
    }

    private static TokenHash hashAgain(TokenHash plain) {
        return TokenHash.of(AccessTokens.hash(plain.hex()));
    }
}
