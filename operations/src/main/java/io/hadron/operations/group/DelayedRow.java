package io.hadron.operations.group;

import io.hadron.client.admin.DelayedMessage;
import java.time.Instant;

/**
 * A message that a group holds back until it is due.
 *
 * @param partition the partition of the message
 * @param offset the offset of the message
 * @param due the earliest time of its delivery
 * @param dueInMs the time left; 0 if it is due
 */
public record DelayedRow(int partition, long offset, Instant due, long dueInMs) {
    static DelayedRow of(DelayedMessage message) {
        long leftMs = Math.max(0, message.due().toEpochMilli() - System.currentTimeMillis());
        return new DelayedRow(message.partition(), message.offset(), message.due(), leftMs);
    }
}
