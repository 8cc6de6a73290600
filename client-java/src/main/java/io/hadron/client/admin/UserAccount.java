package io.hadron.client.admin;

import java.time.Instant;
import java.util.List;

/**
 * A user, who logs in with a password.
 *
 * @param createdBy id of the caller that created the user
 */
public record UserAccount(String name, List<String> roles, Instant created, String createdBy) {
    public UserAccount {
        roles = List.copyOf(roles);
    }
}
