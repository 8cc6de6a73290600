package io.hadron.server.admin;

import org.jspecify.annotations.Nullable;

/**
 * Whether a node serves.
 *
 * @param reason the condition that the node waits for; for a ready node a warning, or empty
 */
public record Readiness(boolean ready, String reason) {
    public static final Readiness READY = new Readiness(true, "");

    /** Not ready, for a reason. */
    public static Readiness waitingFor(String reason) {
        return new Readiness(false, reason);
    }

    /** Adds a second condition, unless its reason is null. */
    public Readiness and(boolean alsoReady, @Nullable String because) {
        return because == null
                ? this
                : new Readiness(
                        ready && alsoReady, reason.isEmpty() ? because : reason + "; " + because);
    }
}
