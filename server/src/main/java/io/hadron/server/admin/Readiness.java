package io.hadron.server.admin;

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
}
