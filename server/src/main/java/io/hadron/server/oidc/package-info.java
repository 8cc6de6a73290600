/**
 * Verifies the signed tokens of OpenID Connect providers and of Vault. {@link
 * io.hadron.server.oidc.SignedTokens} is the entry. Every address and every key comes from an
 * Issuer document, never from a token.
 */
@NullMarked
package io.hadron.server.oidc;

import org.jspecify.annotations.NullMarked;
