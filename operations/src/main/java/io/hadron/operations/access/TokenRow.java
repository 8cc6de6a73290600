package io.hadron.operations.access;

import static java.time.temporal.ChronoUnit.SECONDS;

import io.hadron.client.admin.AccessToken;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An access token, without its secret.
 *
 * @param name as a caller, the token is {@code token:NAME}
 * @param roles the names of its roles
 * @param created the time of its creation
 * @param createdBy the caller that created it
 * @param expires the end of its life; null = never
 * @param lastUsed its last use, up to an hour behind; null = never
 */
public record TokenRow(
        String name,
        List<String> roles,
        Instant created,
        String createdBy,
        @Nullable Instant expires,
        @Nullable Instant lastUsed) {
    static TokenRow of(AccessToken token) {
        return new TokenRow(
                token.name(),
                token.roles(),
                token.created().truncatedTo(SECONDS),
                token.createdBy(),
                token.expires() == null ? null : token.expires().truncatedTo(SECONDS),
                token.lastUsed() == null ? null : token.lastUsed().truncatedTo(SECONDS));
    }
}
