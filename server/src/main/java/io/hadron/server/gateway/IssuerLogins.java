package io.hadron.server.gateway;

import java.util.List;

/** Talks to the providers of OpenID Connect. The methods block. */
public interface IssuerLogins {
    /**
     * One login of one browser.
     *
     * @param issuer the name of the Issuer document
     * @param callback the address to which the provider sends the browser back
     */
    record Attempt(String issuer, String callback, String state, String nonce, String verifier) {
        @Override
        public String toString() {
            return "Attempt[hidden]";
        }
    }

    /** The Issuers with {@code login: true}. */
    List<String> names();

    /** Returns the provider's page that asks the user to sign in. */
    String loginPage(Attempt attempt) throws Refusal;

    /**
     * Exchanges a code for an ID token that was made for this attempt. {@link GatewayAccess#login}
     * checks its signature.
     *
     * @param sender the callback's parameter {@code iss}; empty if it has none
     */
    String idToken(Attempt attempt, String code, String sender) throws Refusal;
}
