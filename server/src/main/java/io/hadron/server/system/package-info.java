/**
 * The writers of {@code _hadron/events}, {@code _hadron/audit} and {@code _hadron/metrics}. Their
 * records reach a leader by a local call or over the peer port, never through the clients' door.
 */
@NullMarked
package io.hadron.server.system;

import org.jspecify.annotations.NullMarked;
