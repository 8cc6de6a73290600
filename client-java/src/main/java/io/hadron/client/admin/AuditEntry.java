package io.hadron.client.admin;

import java.time.Instant;

/**
 * An entry of the audit log: an action that may have lost data or cannot be undone. The cluster
 * keeps the newest 1,000 entries.
 *
 * @param version metadata version that first contained the entry; grows from entry to entry
 * @param time time of the action, by the clock of the node that requested it
 * @param action {@code forced-recovery}, {@code node-removed-with-loss}, {@code
 *     resumed-without-unsynced}, {@code feature-level-raised}, {@code mirror-incomplete}, {@code
 *     promotion} or {@code forced-promotion}; later versions may add others
 * @param by {@code operator} or {@code node}
 * @param text description of the action
 * @param reason the operator's reason; may be empty
 */
public record AuditEntry(
        long version, Instant time, String action, String by, String text, String reason) {}
