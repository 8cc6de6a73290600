package io.hadron.gateway.admin;

import io.hadron.operations.Absent;
import org.jspecify.annotations.Nullable;

/**
 * The body that changes a password.
 *
 * @param oldPassword needed for the caller's own password, and refused for that of another user
 * @param password the new password, of 12 to 1,024 characters
 */
public record PasswordChange(@Absent @Nullable String oldPassword, String password) {}
