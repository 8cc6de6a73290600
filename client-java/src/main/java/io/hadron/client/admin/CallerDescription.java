package io.hadron.client.admin;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A caller and its rights.
 *
 * @param id for instance {@code token:ci}, {@code user:ann} or {@code anonymous}
 * @param roles names of the caller's roles
 * @param documents the roles as YAML documents
 * @param expires end of the token or session; null = never
 * @param session whether the token comes from a login
 * @param mode {@code security.mode} of the node
 */
public record CallerDescription(
        String id,
        List<String> roles,
        List<String> documents,
        @Nullable Instant expires,
        boolean session,
        String mode) {
    public CallerDescription {
        roles = List.copyOf(roles);
        documents = List.copyOf(documents);
    }

    /** Returns true if the node refuses this caller whatever its roles do not allow. */
    public boolean rolesApply() {
        return !mode.equals("mixed") && !id.equals("anonymous");
    }
}
