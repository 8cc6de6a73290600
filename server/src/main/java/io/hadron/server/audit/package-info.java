/**
 * The audit trail of one node: logins, changes, refusals and opened readers. Events are merged and
 * queued here, until {@code server.system} writes them to {@code _hadron/audit}.
 */
@NullMarked
package io.hadron.server.audit;

import org.jspecify.annotations.NullMarked;
