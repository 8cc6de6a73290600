package io.hadron.client.admin;

/**
 * A token that was just created.
 *
 * @param secret the text that clients present; the cluster cannot show it again
 */
public record NewToken(AccessToken token, String secret) {
    /** Leaves the secret out. */
    @Override
    public String toString() {
        return "NewToken[" + token + "]";
    }
}
