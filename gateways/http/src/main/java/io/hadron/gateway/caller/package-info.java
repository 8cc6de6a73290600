/**
 * Finds out who sends a request, and keeps the clients that act for these callers. A client
 * presents its caller's token, so the broker checks all rights.
 */
@NullMarked
package io.hadron.gateway.caller;

import org.jspecify.annotations.NullMarked;
