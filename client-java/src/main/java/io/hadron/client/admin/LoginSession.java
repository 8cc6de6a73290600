package io.hadron.client.admin;

/**
 * A session, which lasts up to twelve hours.
 *
 * @param secret the text that clients present as their token
 */
public record LoginSession(CallerDescription caller, String secret) {
    /** Leaves the secret out. */
    @Override
    public String toString() {
        return "LoginSession[" + caller.id() + " until " + caller.expires() + "]";
    }
}
