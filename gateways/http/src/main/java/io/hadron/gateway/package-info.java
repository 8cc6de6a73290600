/**
 * The HTTP API and the console. The gateway runs in a node's process, and uses the Java client with
 * the token of each caller.
 */
@NullMarked
package io.hadron.gateway;

import org.jspecify.annotations.NullMarked;
