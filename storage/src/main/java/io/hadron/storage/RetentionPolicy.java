package io.hadron.storage;

import java.nio.ByteBuffer;

/**
 * Limits for a log. A batch can be deleted as soon as one of the two limits allows it.
 *
 * @param maxBytes the newest batches up to this size are kept; {@link Long#MAX_VALUE} = no limit
 * @param minTimestampMs the oldest batches are deleted up to the first one with a record of this
 *     time or later; {@link Long#MIN_VALUE} = no limit
 * @param wrongAfterMs a control batch with a later time was written with a wrong clock, and keeps
 *     nothing
 */
public record RetentionPolicy(long maxBytes, long minTimestampMs, long wrongAfterMs) {
    public RetentionPolicy {
        if (maxBytes < 0) {
            throw new IllegalArgumentException("maxBytes " + maxBytes);
        }
    }

    public RetentionPolicy(long maxBytes, long minTimestampMs) {
        this(maxBytes, minTimestampMs, Long.MAX_VALUE);
    }

    public static RetentionPolicy bySize(long maxBytes) {
        return new RetentionPolicy(maxBytes, Long.MIN_VALUE);
    }

    public static RetentionPolicy byAge(long minTimestampMs) {
        return new RetentionPolicy(Long.MAX_VALUE, minTimestampMs);
    }

    /** Whether the batch with this header ends the deletion by age. */
    public boolean isYoung(ByteBuffer head) {
        long timeMs = BatchFrame.maxTimestampMs(head, 0);
        return timeMs >= minTimestampMs
                && !(timeMs > wrongAfterMs && BatchFrame.isControl(head, 0));
    }
}
