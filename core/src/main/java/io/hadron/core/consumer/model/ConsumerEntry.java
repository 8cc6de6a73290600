package io.hadron.core.consumer.model;

import io.hadron.core.model.Ending;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import java.util.List;

/**
 * An entry in the log of a consumer controller. The state results only from applying the entries in
 * order; the driver just encodes and stores them. Times are the wall clock of the node that wrote
 * the entry, in milliseconds.
 */
public sealed interface ConsumerEntry {

    /** A term has started. In every group, all messages in flight are due for redelivery. */
    record TermBegun(long term, long atMs) implements ConsumerEntry {}

    record GroupDefined(ObjectId group, long revision, GroupSettings settings, long startOffset)
            implements ConsumerEntry {}

    record GroupRemoved(ObjectId group) implements ConsumerEntry {}

    /**
     * Messages were delivered.
     *
     * @param headAfter the new head if the messages were delivered for the first time, otherwise
     *     {@link #REDELIVERY}; offsets between the old and the new head that are not in {@code
     *     ranges} have no record
     */
    record Delivered(
            ObjectId group,
            long number,
            long member,
            long atMs,
            long headAfter,
            List<AttemptRange> ranges)
            implements ConsumerEntry {
        public static final long REDELIVERY = -1;

        public Delivered {
            ranges = List.copyOf(ranges);
        }

        public boolean fresh() {
            return headAfter != REDELIVERY;
        }
    }

    /**
     * Messages were delivered to a member that reports when its application takes them. Until then,
     * the delivery does not count as an attempt. The attempts in {@code delivered} already include
     * it.
     */
    record Buffered(Delivered delivered) implements ConsumerEntry {}

    /** The result of one settle call. */
    record Settled(ObjectId group, long atMs, List<SettledItem> items) implements ConsumerEntry {
        public Settled {
            items = List.copyOf(items);
        }
    }

    /**
     * A settlement of some offsets of a delivery.
     *
     * @param notBeforeMs for a retry or a postponement, the earliest time of the redelivery
     */
    record SettledItem(long number, SettledKind kind, OffsetRanges ranges, long notBeforeMs) {}

    /** The effect of a settlement on the offsets. The codes are stored and must not change. */
    enum SettledKind {
        ACKED(1),
        RETRY(2),
        /** Rejected and thereby finished. */
        REJECTED(3),
        /**
         * Rejected and to be copied to the dead-letter stream. A {@link GivenUpMessages} of the
         * same step follows.
         */
        REJECTED_TO_DEAD_LETTER(4),
        /**
         * Taken by the application. The message stays in flight, and the delivery now counts as an
         * attempt.
         */
        TAKEN(20),
        /** As {@link #RETRY}, but the delivery is no attempt. From feature level 19 on. */
        POSTPONED(21);

        private final int code;

        SettledKind(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }
    }

    /**
     * Offsets were taken back from deliveries and are due for redelivery. The delivery does not
     * count as an attempt for messages that no application has taken.
     */
    record Returned(ObjectId group, ReturnCause cause, long atMs, List<ReturnedItem> items)
            implements ConsumerEntry {
        public Returned {
            items = List.copyOf(items);
        }
    }

    /** The offsets taken back from a delivery; no ranges means all that are left. */
    record ReturnedItem(long number, OffsetRanges ranges) {}

    /** The reason why offsets were taken back. The codes are stored and must not change. */
    enum ReturnCause {
        MEMBER_GONE(1),
        TIMED_OUT(2);

        private final int code;

        ReturnCause(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }
    }

    /**
     * Waiting messages are given up and will be copied to the dead-letter stream. They get
     * consecutive sequences, starting with {@code first}, in the order of {@code ranges}.
     */
    record GivenUpMessages(
            ObjectId group,
            TargetPartition target,
            DeadLetterId first,
            DeadLetterOrigin.Cause cause,
            String reason,
            List<AttemptRange> ranges)
            implements ConsumerEntry {
        public GivenUpMessages {
            ranges = List.copyOf(ranges);
        }
    }

    /**
     * All dead letters up to and including {@code through} are finished: either copied or
     * impossible to copy.
     */
    record DeadLetterFinished(ObjectId group, DeadLetterId through, boolean published)
            implements ConsumerEntry {}

    /**
     * Offsets without a record for consumers are finished. If a range contains the head, the head
     * moves to the end of the range.
     */
    record OffsetsSkipped(ObjectId group, OffsetRanges ranges) implements ConsumerEntry {}

    /** Key compaction has removed the records of waiting messages. From feature level 10 on. */
    record OffsetsReplaced(ObjectId group, OffsetRanges ranges) implements ConsumerEntry {}

    /** Retention has deleted all records below the first offset. This affects all groups. */
    record OffsetsTrimmed(long firstOffset) implements ConsumerEntry {}

    record Seeked(ObjectId group, long epoch, long offset) implements ConsumerEntry {}

    record PauseChanged(ObjectId group, boolean paused) implements ConsumerEntry {}

    /**
     * A pause of this length has ended, and does not count towards {@code laterWithin}. From
     * feature level 20 on.
     */
    record PauseExcused(ObjectId group, long lengthMs, long atMs) implements ConsumerEntry {}

    /**
     * Records of an open transaction wait for its outcome. Either they are new and the head moves
     * past them, or they were waiting and keep their attempts.
     */
    record Parked(ObjectId group, OffsetRanges ranges) implements ConsumerEntry {}

    /** Parked records are due, because their transaction is committed. */
    record Unparked(ObjectId group, OffsetRanges ranges) implements ConsumerEntry {}

    /**
     * A transaction acks messages of a delivery. Only its end, a seek or retention ends the lock.
     */
    record Locked(ObjectId group, long transaction, long number, OffsetRanges ranges)
            implements ConsumerEntry {}

    /**
     * A transaction has ended, and so have its locks in all groups.
     *
     * @param atMs the time of the decision
     */
    record Unlocked(long transaction, Ending ending, long atMs) implements ConsumerEntry {}

    /**
     * The keys and delays of records were read. Each record joins the lane of its key, is delayed,
     * or is due.
     *
     * @param headAfter the new head if the records are new, otherwise {@link Delivered#REDELIVERY}
     * @param parked whether the new records belong to an open transaction
     */
    record Screened(
            ObjectId group, long atMs, long headAfter, boolean parked, List<ScreenedRecord> records)
            implements ConsumerEntry {
        public Screened {
            records = List.copyOf(records);
        }

        public boolean fresh() {
            return headAfter != Delivered.REDELIVERY;
        }
    }

    record DelaysEnded(ObjectId group, OffsetRanges ranges) implements ConsumerEntry {}

    /** A delayed message is finished without a delivery. It may lie ahead of the head. */
    record DelayCancelled(ObjectId group, long offset) implements ConsumerEntry {}

    /** A following group begins a new epoch with this progress. From feature level 11 on. */
    record ProgressInstalled(ObjectId group, GroupProgress progress) implements ConsumerEntry {}

    /** Further dead letters begin this generation. From feature level 14 on. */
    record LettersRenewed(ObjectId group, int generation) implements ConsumerEntry {}

    /**
     * The removed tombstones below an offset are accounted for. From feature level 14 on.
     *
     * @param missed those that the group had not finished
     * @param unread the part of the missed ones that the head had not reached
     */
    record TombstonesPassed(ObjectId group, long below, long missed, long unread)
            implements ConsumerEntry {}

    /**
     * Records that are not for the group are finished without a delivery. From feature level 19 on.
     *
     * @param waiting those that the head had passed unread
     * @param passed the number of those that the last {@link Screened} entry has passed
     */
    record Unmatched(ObjectId group, OffsetRanges waiting, long passed) implements ConsumerEntry {}

    /**
     * Offsets below {@code end} may have been pushed without a further entry. It replaces the
     * earlier reservation, and a seek ends it. From feature level 19 on.
     */
    record Reserved(ObjectId group, long end) implements ConsumerEntry {}
}
