package io.hadron.core.cluster.document;

import java.util.List;

/**
 * An applied change set, or a change of a user or token. It is remembered so that a repetition gets
 * the same answer, and for the stream of events.
 *
 * @param version of the metadata that first contained the change set; the oldest are forgotten
 *     first
 * @param requestId may be empty from feature level 8 on
 * @param timeMs the time on the sender's clock; 0 below feature level 8
 * @param previous the version of the last earlier request that changed something, which shows a
 *     reader that it has missed some; 0 for the first, and below feature level 8
 */
public record CompletedRequest(
        long version,
        String requestId,
        long fingerprint,
        List<AppliedChange> changes,
        long timeMs,
        long previous) {
    /** The most requests that are remembered. */
    public static final int MAX_REMEMBERED = 1_000;

    /** The most objects in all remembered requests together. */
    public static final int MAX_REMEMBERED_CHANGES = 20_000;

    public CompletedRequest {
        changes = List.copyOf(changes);
    }

    public boolean hasChanges() {
        return changes.stream()
                .anyMatch(change -> change.action() != AppliedChange.ChangeAction.NONE);
    }
}
