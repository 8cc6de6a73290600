/**
 * The interfaces between a node and its HTTP gateway. The gateway is in another module, so that the
 * server needs neither the client nor Jackson.
 */
@NullMarked
package io.hadron.server.gateway;

import org.jspecify.annotations.NullMarked;
