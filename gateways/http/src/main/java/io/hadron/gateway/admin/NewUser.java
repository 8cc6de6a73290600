package io.hadron.gateway.admin;

/**
 * The body that creates a user.
 *
 * @param password 12 to 1,024 characters
 */
public record NewUser(String password) {}
