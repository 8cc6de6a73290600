package io.hadron.operations.access;

import java.util.List;

/**
 * The end of the access of a token, a user or a session. The change is stored.
 *
 * @param name the token, the user, or the caller of the session
 * @param silentNodes the nodes that have not confirmed the change, and may still grant the old
 *     access
 */
public record RevocationResult(String name, List<String> silentNodes) {}
