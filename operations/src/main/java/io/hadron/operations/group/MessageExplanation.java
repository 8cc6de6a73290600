package io.hadron.operations.group;

import io.hadron.operations.Absent;
import org.jspecify.annotations.Nullable;

/**
 * The state of one message in a group.
 *
 * @param stream the stream with its namespace
 * @param partition the partition of the message
 * @param offset the offset of the message
 * @param group the group with its namespace
 * @param reason a stable code, such as {@code IN_FLIGHT}, {@code BEHIND_KEY} or {@code FINISHED}
 * @param text the explanation for people
 * @param blockedBy the offset of the earlier message of its key that it waits for
 * @param transaction the id of the open transaction that it waits for
 */
public record MessageExplanation(
        String stream,
        int partition,
        long offset,
        String group,
        String reason,
        String text,
        @Absent @Nullable Long blockedBy,
        @Absent @Nullable String transaction) {}
