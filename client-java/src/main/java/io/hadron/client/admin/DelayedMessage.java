package io.hadron.client.admin;

import java.time.Instant;

/**
 * A message that a consumer group gets later.
 *
 * @param partition partition, from 0
 * @param offset the record's position in the partition
 * @param due the time from which the message is delivered
 */
public record DelayedMessage(int partition, long offset, Instant due) {}
