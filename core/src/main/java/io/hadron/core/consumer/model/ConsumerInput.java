package io.hadron.core.consumer.model;

import io.hadron.core.compaction.RemovedTombstones;
import io.hadron.core.model.Ending;
import io.hadron.core.model.ObjectId;
import java.util.List;

/**
 * An input of a {@code ConsumerMachine}. Only deliveries have their own methods, {@code
 * ConsumerMachine.plan} and {@code ConsumerMachine.deliver}. Each request is answered by exactly
 * one {@link ConsumerEffect.Reply} or {@link ConsumerEffect.SettleReply}.
 */
public sealed interface ConsumerInput {

    /**
     * Creates a group or changes its settings.
     *
     * @param revision revision of the group's definition; ignored unless it is higher than the
     *     known revision
     * @param startOffset position at which a new group starts, moved into the range from first
     *     offset to committed end; ignored for an existing group
     */
    record GroupConfigured(ObjectId group, long revision, GroupSettings settings, long startOffset)
            implements ConsumerInput {}

    /**
     * Deletes a group with its progress and all dead letters that are not copied yet. The id is
     * never reused.
     */
    record DeleteGroup(ObjectId group) implements ConsumerInput {}

    /**
     * A consumer has connected.
     *
     * @param member id assigned by the driver, unique within the machine's term
     * @param credit number of messages that the member accepts before it grants more credit; 0 or
     *     more
     * @param reports whether the member reports which messages its application takes ({@link
     *     SettleItem.SettleAction#TAKE}); otherwise a message counts as taken when it is delivered
     * @param takesRuns whether the member keeps the order of a key itself, and so may hold several
     *     messages of one key. Needs feature level 15
     * @param isolates whether the member wants one suspect at a time
     */
    record MemberJoined(
            ObjectId group,
            long member,
            int credit,
            boolean reports,
            boolean takesRuns,
            boolean isolates)
            implements ConsumerInput {
        /** Creates the input for a member that does not isolate suspects. */
        public MemberJoined(
                ObjectId group, long member, int credit, boolean reports, boolean takesRuns) {
            this(group, member, credit, reports, takesRuns, false);
        }

        /** Creates the input for a member that gets one message of a key at a time. */
        public MemberJoined(ObjectId group, long member, int credit, boolean reports) {
            this(group, member, credit, reports, false);
        }

        /** Creates the input for a member that does not report. */
        public MemberJoined(ObjectId group, long member, int credit) {
            this(group, member, credit, false);
        }
    }

    /**
     * A member accepts {@code credit} more messages. Deliveries use up credit, and settling does
     * not restore it. A member can have at most {@link ConsumerLimits#MAX_CREDIT}.
     */
    record CreditGranted(ObjectId group, long member, int credit) implements ConsumerInput {}

    /**
     * Replaces a member's credit. Until the next grant, each delivery to the member ends all of its
     * credit.
     */
    record Demanded(ObjectId group, long member, int messages) implements ConsumerInput {}

    /**
     * A member has disconnected or failed its health check. Its unsettled messages are due for
     * redelivery. For messages that its application has taken, the delivery counts as an attempt.
     */
    record MemberLeft(ObjectId group, long member, boolean lost) implements ConsumerInput {}

    /**
     * The partition's committed end has advanced. That is the offset after the last committed
     * record.
     */
    record LogAdvanced(long committedEnd) implements ConsumerInput {}

    /**
     * Retention has deleted all records below {@code firstOffset}. Unfinished offsets below it are
     * finished in every group, and counted.
     */
    record LogTrimmed(long firstOffset) implements ConsumerInput {}

    /**
     * These offsets have no record for consumers, because they are control batches or belong to
     * aborted transactions. Offsets below the head are finished; the head moves past offsets that
     * follow it directly.
     */
    record SkipRange(ObjectId group, OffsetRanges ranges) implements ConsumerInput {}

    /** The head has passed so many offsets whose records are lost. They count as skipped. */
    record CountLost(ObjectId group, long offsets) implements ConsumerInput {}

    /**
     * A member settles messages. The call may have at most {@link ConsumerLimits#MAX_SETTLE_ITEMS}
     * items and {@link ConsumerLimits#MAX_SETTLE_RANGES} ranges in total. It becomes one log entry.
     *
     * @param laterWithinMs how long a message may be postponed without an attempt
     * @param keptMs the age at which the stream deletes a record
     */
    record Settle(
            ObjectId group, long member, List<SettleItem> items, long laterWithinMs, long keptMs)
            implements ConsumerInput {
        /** Stands for {@code laterWithinMs} while some replicas may not know postponements. */
        public static final long NO_LATER = 0;

        public Settle(ObjectId group, long member, List<SettleItem> items) {
            this(group, member, items, NO_LATER, Long.MAX_VALUE);
        }

        public Settle {
            items = List.copyOf(items);
        }
    }

    /**
     * Moves the group to an offset between first offset and committed end. A new epoch begins: no
     * message is outstanding any more, and tokens of the old epoch are stale. Messages already
     * given up are still copied to the dead-letter stream.
     *
     * @param keepsDelayed whether the delayed messages before the offset keep waiting
     * @param ahead the delayed records before the offset that the group has not screened
     */
    record Seek(ObjectId group, long offset, boolean keepsDelayed, List<ScreenedRecord> ahead)
            implements ConsumerInput {
        public Seek {
            ahead = List.copyOf(ahead);
        }
    }

    /**
     * Stops all deliveries of the group until {@link Resume}, including redeliveries. Members can
     * still settle. The pause is durable.
     */
    record Pause(ObjectId group) implements ConsumerInput {}

    /**
     * Ends a {@link Pause}.
     *
     * @param excuses the pause does not count towards {@code laterWithin}. Needs feature level 20
     */
    record Resume(ObjectId group, boolean excuses) implements ConsumerInput {
        public Resume(ObjectId group) {
            this(group, false);
        }
    }

    /**
     * The copies of all dead letters of the group up to and including {@code through} are
     * committed.
     */
    record DeadLettered(ObjectId group, DeadLetterId through) implements ConsumerInput {}

    /**
     * The dead letters up to and including {@code through} cannot be copied, because their stream
     * is deleted. They are finished and counted as dropped.
     */
    record DeadLetterDropped(ObjectId group, DeadLetterId through) implements ConsumerInput {}

    /** Time has passed. The machine takes back messages that were not settled in time. */
    record TimePassed() implements ConsumerInput {}

    /**
     * A transaction acks messages. The reply is a settle reply with one result; it locks all or
     * none.
     */
    record LockMessages(ObjectId group, long transaction, DeliveryToken token, OffsetRanges ranges)
            implements ConsumerInput {}

    /**
     * A transaction that may hold locks has ended.
     *
     * @param shared whether it had the acks of several messages, on any partitions
     */
    record EndLocks(long transaction, Ending ending, boolean shared) implements ConsumerInput {}

    /** Records of a transaction have become visible, or were dropped. */
    record RecordsDecided(OffsetRanges ranges, boolean visible) implements ConsumerInput {}

    /**
     * Finishes a delayed message. If it lies ahead of the head, the driver has checked that its
     * record has a delay.
     *
     * @param dueMs the end of the record's delay if that lies in the future, and else 0
     */
    record CancelDelayed(ObjectId group, long offset, long dueMs) implements ConsumerInput {}

    /** The answer to {@link ConsumerEffect.LanesMoved}. */
    record LanesCommitted(ObjectId group, long promotions) implements ConsumerInput {}

    /** The answer to {@link ConsumerEffect.ReservationRenewed}. */
    record ReservationCommitted(ObjectId group, long generation, long end)
            implements ConsumerInput {}

    /**
     * Replaces the progress of a group without members, as far as the partition has the offsets.
     */
    record InstallProgress(ObjectId group, GroupProgress progress) implements ConsumerInput {}

    /**
     * Compares a group with the tombstones that key compaction has removed. From feature level 14
     * on.
     *
     * @param cleanEnd below it, no replica has a value that a tombstone has replaced
     */
    record CountTombstones(ObjectId group, RemovedTombstones removed, long cleanEnd)
            implements ConsumerInput {}
}
