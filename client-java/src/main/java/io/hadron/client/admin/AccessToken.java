package io.hadron.client.admin;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An access token, without its secret.
 *
 * @param createdBy id of the caller that created it
 * @param expires null = never
 * @param lastUsed up to an hour behind; null = never
 */
public record AccessToken(
        String name,
        List<String> roles,
        Instant created,
        String createdBy,
        @Nullable Instant expires,
        @Nullable Instant lastUsed) {
    public AccessToken {
        roles = List.copyOf(roles);
    }
}
