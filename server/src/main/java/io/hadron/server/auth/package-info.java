/**
 * Finds out who a caller is, from a token, a password, a signed token or the node key. It knows no
 * protocol and no rights. It also bounds the age of the metadata that it trusts, and ends a
 * lockout.
 */
@NullMarked
package io.hadron.server.auth;

import org.jspecify.annotations.NullMarked;
