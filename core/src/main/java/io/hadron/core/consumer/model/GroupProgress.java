package io.hadron.core.consumer.model;

/**
 * The messages that a group has finished in one partition, without attempts and times.
 *
 * @param unfinished offsets below the head
 * @param cancelled delayed messages from the head on that must not be delivered
 */
public record GroupProgress(long head, OffsetRanges unfinished, OffsetRanges cancelled) {
    /** The most unfinished ranges that are copied. */
    public static final int MAX_RANGES = 100_000;

    public GroupProgress {
        if (head < 0
                || (!unfinished.isEmpty() && unfinished.end() > head)
                || (!cancelled.isEmpty() && cancelled.first() < head)) {
            throw new IllegalArgumentException("the offsets do not fit the head " + head);
        }
        if (cancelled.count() > ConsumerLimits.MAX_CANCELLED_AHEAD) {
            throw new IllegalArgumentException(
                    cancelled.count() + " cancelled messages are too many");
        }
    }

    public GroupProgress(long head, OffsetRanges unfinished) {
        this(head, unfinished, OffsetRanges.empty());
    }

    public boolean isFinished(long offset) {
        return offset < head ? !unfinished.contains(offset) : cancelled.contains(offset);
    }

    /**
     * Moves the head back until {@link #MAX_RANGES} remain. Messages then repeat, and none is lost.
     */
    public GroupProgress limited() {
        if (unfinished.size() <= MAX_RANGES) {
            return this;
        }
        long lower = unfinished.from(MAX_RANGES);
        return new GroupProgress(lower, unfinished.below(lower), cancelled);
    }

    /** Returns the progress in a log that has only the offsets {@code [firstOffset, end)}. */
    public GroupProgress within(long firstOffset, long end) {
        return new GroupProgress(
                Math.clamp(head, firstOffset, end),
                unfinished.below(end).minus(unfinished.below(firstOffset)),
                cancelled.below(end).minus(cancelled.below(firstOffset)));
    }
}
