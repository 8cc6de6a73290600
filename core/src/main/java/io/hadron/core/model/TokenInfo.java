package io.hadron.core.model;

import java.time.Duration;
import java.util.List;

/**
 * A named access token. Times are milliseconds since 1970.
 *
 * @param id never reused: a later token of the same name has another one
 * @param createdBy the id of the caller that made the token
 * @param expiresMs 0 = never
 * @param lastUsedMs exact to an hour; 0 = never
 */
public record TokenInfo(
        long id,
        String name,
        TokenHash hash,
        List<String> roles,
        String createdBy,
        long createdMs,
        long expiresMs,
        long lastUsedMs,
        ScramVerifier verifier) {
    /** The maker of a token that was created without a credential. */
    public static final String ANONYMOUS = "anonymous";

    /** The name of the token that ends a lockout. */
    public static final String ADMIN = "admin";

    private static final long USE_STEP_MS = Duration.ofHours(1).toMillis();

    public TokenInfo {
        roles = List.copyOf(roles);
    }

    public ObjectRef ref() {
        return ObjectRef.of(Kind.TOKEN, name);
    }

    public boolean isExpired(long nowMs) {
        return expiresMs != 0 && nowMs >= expiresMs;
    }

    public boolean madeAnonymously() {
        return createdBy.equals(ANONYMOUS);
    }

    /**
     * Returns true if a use at this time is worth recording. A last use far in the future came from
     * a wrong clock, and is corrected.
     */
    public boolean isUseDue(long nowMs) {
        return lastUsedMs == 0 || Math.abs(nowMs - lastUsedMs) >= USE_STEP_MS;
    }

    public TokenInfo usedAt(long timeMs) {
        return new TokenInfo(
                id, name, hash, roles, createdBy, createdMs, expiresMs, timeMs, verifier);
    }
}
