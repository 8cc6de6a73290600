package io.hadron.core.consumer.model;

import io.hadron.core.model.ObjectId;

/**
 * The result of a request other than a settle call. All results except {@link Completed} are
 * refusals that changed nothing.
 */
public sealed interface ConsumerOutcome {

    /** The request succeeded, or there was nothing to do. */
    record Completed() implements ConsumerOutcome {}

    record UnknownGroup(ObjectId group) implements ConsumerOutcome {}

    record UnknownMember(ObjectId group, long member) implements ConsumerOutcome {}

    record MemberExists(ObjectId group, long member) implements ConsumerOutcome {}

    /**
     * The offset of a seek is outside the range from first offset to committed end, both inclusive.
     */
    record OffsetOutOfRange(long offset, long firstOffset, long committedEnd)
            implements ConsumerOutcome {}

    /** The request exceeds one of the {@link ConsumerLimits}. */
    record LimitExceeded(String what, long limit) implements ConsumerOutcome {}

    record NotDelayed(long offset) implements ConsumerOutcome {}

    ConsumerOutcome DONE = new Completed();
}
