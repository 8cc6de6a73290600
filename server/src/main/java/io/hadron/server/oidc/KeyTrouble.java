package io.hadron.server.oidc;

/**
 * The reason why a node lacks the present keys of an Issuer.
 *
 * @param hasOldKeys keys that were fetched earlier stay in use
 */
public record KeyTrouble(String text, boolean hasOldKeys) {}
