package io.hadron.operations.access;

import static java.time.temporal.ChronoUnit.SECONDS;

import io.hadron.client.admin.UserAccount;
import java.time.Instant;
import java.util.List;

/**
 * The account of a person who logs in with a password.
 *
 * @param name as a caller, the user is {@code user:NAME}
 * @param roles the names of its roles
 * @param created the time of its creation
 * @param createdBy the caller that created it
 */
public record UserRow(String name, List<String> roles, Instant created, String createdBy) {
    static UserRow of(UserAccount user) {
        return new UserRow(
                user.name(), user.roles(), user.created().truncatedTo(SECONDS), user.createdBy());
    }
}
