/**
 * Callers and checkers for secured clusters: bad credentials, an issuer, and the search for
 * secrets.
 */
@NullMarked
package io.hadron.harness.access;

import org.jspecify.annotations.NullMarked;
