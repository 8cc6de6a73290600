package io.hadron.core.consumer.model;

import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import java.util.List;

/**
 * An action that the driver performs once the entries of the step and all earlier entries are
 * committed. {@link Deliver} and {@link SettleReply} may be performed earlier if they say so.
 */
public sealed interface ConsumerEffect {

    /**
     * Push these records to the member.
     *
     * @param again whether the messages may have been delivered before; the member's client then
     *     gives them to the application only after its report about it is durable
     * @param early whether the driver may push before the entry is committed; it must not overtake
     *     an earlier delivery or a {@link Barrier}
     * @param suspect members have died with the one message of this delivery
     */
    record Deliver(
            ObjectId group,
            long member,
            DeliveryToken token,
            List<AttemptRange> ranges,
            boolean again,
            boolean early,
            boolean suspect)
            implements ConsumerEffect {

        public Deliver {
            ranges = List.copyOf(ranges);
        }

        public long messages() {
            long sum = 0;
            for (AttemptRange range : ranges) {
                sum += range.count();
            }
            return sum;
        }
    }

    /**
     * Answer a settle call, with one result per item in the order of the call.
     *
     * @param early whether the driver may answer before the entry is committed, because the answer
     *     confirms nothing
     */
    record SettleReply(List<SettleItemResult> results, boolean early) implements ConsumerEffect {
        public SettleReply {
            results = List.copyOf(results);
        }
    }

    /** Whether the driver may perform this effect before the entries of its step are committed. */
    default boolean isEarly() {
        return switch (this) {
            case Deliver deliver -> deliver.early();
            case SettleReply reply -> reply.early();
            case CreditChanged _ -> true;
            case Reply _,
                    CommitApplied _,
                    Barrier _,
                    LanesMoved _,
                    ReservationRenewed _,
                    PublishDeadLetter _,
                    Skipped _,
                    EpochStarted _,
                    MemberDismissed _ ->
                    false;
        };
    }

    /**
     * Answer the request. There is none for {@link ConsumerInput.LogAdvanced}, {@link
     * ConsumerInput.LogTrimmed}, {@link ConsumerInput.SkipRange}, {@link ConsumerInput.TimePassed}
     * and reports about dead letters. A settle call gets a {@link SettleReply} instead, unless the
     * whole call is refused.
     */
    record Reply(ConsumerOutcome outcome) implements ConsumerEffect {}

    /**
     * Copy a message to the dead-letter target, with the producer epoch and sequence given by
     * {@link DeadLetterId}. Retry until the copy is committed or has become impossible, then report
     * {@link ConsumerInput.DeadLettered} or {@link ConsumerInput.DeadLetterDropped}.
     *
     * <p>After a restart, all unfinished copies are requested again, in order and with the same ids
     * and targets. If retention has deleted the record in the meantime, publish a copy without key
     * and value that says so, because the sequences must not have gaps.
     */
    record PublishDeadLetter(
            ObjectId group, TargetPartition target, DeadLetterId id, DeadLetterOrigin origin)
            implements ConsumerEffect {}

    /**
     * Offsets were finished without a consumer. Log and count them, and notify the members if the
     * cause is {@code TRIMMED}.
     */
    record Skipped(ObjectId group, SkipCause cause, long count) implements ConsumerEffect {}

    /**
     * The group has a new epoch. Members must drop buffered messages of older epochs. The credit
     * spent on those messages is lost, and the members grant it again.
     */
    record EpochStarted(ObjectId group, long epoch, long head) implements ConsumerEffect {}

    /** The group was deleted. Notify the member and close its subscription. */
    record MemberDismissed(ObjectId group, long member) implements ConsumerEffect {}

    /**
     * The acks of a committed transaction are durable. No client waits for this, so the write may
     * be delayed.
     */
    record CommitApplied(long transaction) implements ConsumerEffect {}

    /**
     * The first messages of lanes are committed up to this promotion. The driver answers with
     * {@link ConsumerInput.LanesCommitted}.
     */
    record LanesMoved(ObjectId group, long promotions) implements ConsumerEffect {}

    /**
     * The log reserves the offsets below {@code end} for early pushes. The driver answers with
     * {@link ConsumerInput.ReservationCommitted}.
     */
    record ReservationRenewed(ObjectId group, long generation, long end)
            implements ConsumerEffect {}

    /**
     * Records were screened. No delivery is pushed early until that is committed: the next leader
     * must know the same lanes.
     */
    record Barrier() implements ConsumerEffect {}

    /**
     * A lock has changed the number of messages that a member must settle.
     *
     * @param messages positive when messages are locked; negative when the member must settle them
     *     after all
     */
    record CreditChanged(long member, long delivery, long messages) implements ConsumerEffect {}
}
