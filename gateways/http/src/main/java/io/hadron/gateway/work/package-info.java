/**
 * Receiving from groups, stages and topics, and settling. A node keeps the attempts that it has
 * handed out under tickets, and other nodes forward settlements to it.
 */
@NullMarked
package io.hadron.gateway.work;

import org.jspecify.annotations.NullMarked;
