package io.hadron.operations.access;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * A new access token.
 *
 * @param secret the only copy of its secret
 */
public record CreatedToken(@JsonUnwrapped TokenRow token, String secret) {
    /** Leaves the secret out. */
    @Override
    public String toString() {
        return token.toString();
    }
}
