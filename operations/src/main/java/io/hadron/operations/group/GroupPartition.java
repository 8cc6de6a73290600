package io.hadron.operations.group;

import io.hadron.client.admin.GroupInfo;
import io.hadron.client.internal.admin.SurveyedGroups;
import io.hadron.operations.Absent;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group in one partition.
 *
 * @param partition the partition, from 0
 * @param head the next offset to deliver for the first time. For Kafka's clients the committed
 *     offset, or -1 without one
 * @param committedEnd the offset after the last committed record
 * @param lowMark the first offset that is still available
 * @param oldestOutstanding the oldest offset that is delivered and not finished; -1 = none
 * @param outstanding messages that were delivered at least once, and are not finished
 * @param inFlight messages that a member holds now
 * @param waiting messages that wait for their redelivery
 * @param deadLettering messages that were given up, and are not in the dead-letter stream yet
 * @param undecided unfinished messages that an open transaction has published
 * @param locked messages whose ack is part of an open transaction
 * @param delayed messages that are not due yet; they count neither as outstanding nor as lag
 * @param behindKey messages that wait for an earlier one of their key
 * @param deadLetterProblem why the next dead letter cannot be written; empty = no problem
 * @param lag unfinished messages, delivered or not
 * @param lagMs the age of the oldest unfinished message
 * @param acked the running count of acknowledged messages
 * @param redelivered the running count of repeated deliveries
 * @param deadLettered the running count of messages that were copied to the dead-letter stream
 * @param rejected the running count of messages that a consumer rejected
 * @param skipped the running count of messages that left the stream before they were finished
 * @param unmatched the running count of records of other types, or redriven for another group
 * @param postponed the running count of deliveries that a handler answered with later
 * @param epoch grows with each seek
 * @param term the term of the leader that manages the group in this partition
 * @param transactions the ids of up to five transactions that undecided and locked messages wait
 *     for
 * @param blockedKeys up to three keys that wait for the oldest messages
 * @param members the consumers that are connected to this partition
 * @param stream the partition's stream with its namespace; only for a group of Kafka's clients
 */
public record GroupPartition(
        int partition,
        long head,
        long committedEnd,
        long lowMark,
        long oldestOutstanding,
        long outstanding,
        long inFlight,
        long waiting,
        long deadLettering,
        long undecided,
        long locked,
        long delayed,
        long behindKey,
        String deadLetterProblem,
        long lag,
        long lagMs,
        long acked,
        long redelivered,
        long deadLettered,
        long rejected,
        long skipped,
        long unmatched,
        long postponed,
        long epoch,
        long term,
        List<String> transactions,
        List<BlockedKey> blockedKeys,
        List<Member> members,
        @Absent @Nullable String stream) {
    /**
     * A key whose messages wait for an earlier one.
     *
     * @param key for display: shortened, and hexadecimal if it is not text
     * @param offset the message that the others wait for
     * @param behind the number of messages that wait
     * @param since when the oldest of them began to wait
     * @param state the state of the awaited message, for people
     */
    public record BlockedKey(String key, long offset, long behind, Instant since, String state) {
        static BlockedKey of(GroupInfo.BlockedKey key) {
            return new BlockedKey(key.key(), key.offset(), key.behind(), key.since(), key.state());
        }
    }

    /**
     * A consumer that is connected to a partition.
     *
     * @param name the name that the consumer gave itself
     * @param address the address of its client
     * @param inFlight the messages that it holds
     * @param credit the further messages that it accepts now
     */
    public record Member(String name, String address, long inFlight, long credit) {
        static Member of(GroupInfo.Member member) {
            return new Member(member.name(), member.address(), member.inFlight(), member.credit());
        }
    }

    /**
     * A partition whose leader has not answered for a group.
     *
     * @param partition the partition, from 0
     * @param node the node that was asked; empty = none, or unknown
     * @param code the error code
     * @param message the reason, for people
     * @param stream the partition's stream; only in the details of a group of Kafka's clients
     */
    public record Unanswered(
            int partition,
            String node,
            String code,
            String message,
            @Absent @Nullable String stream) {
        static List<Unanswered> all(GroupInfo group) {
            return group.unanswered().stream().map(none -> of(none, null)).toList();
        }

        static Unanswered of(GroupInfo.Unanswered none, @Nullable String stream) {
            return new Unanswered(
                    none.partition(), none.node(), none.code().name(), none.message(), stream);
        }
    }

    static GroupPartition of(GroupInfo.Partition part, @Nullable String stream) {
        return of(part, stream, SurveyedGroups.MoreTotals.NONE);
    }

    static GroupPartition of(
            GroupInfo.Partition part, @Nullable String stream, SurveyedGroups.MoreTotals more) {
        return new GroupPartition(
                part.index(),
                part.offsets().head(),
                part.offsets().committedEnd(),
                part.offsets().lowMark(),
                part.offsets().oldestOutstanding(),
                part.counts().outstanding(),
                part.counts().inFlight(),
                part.counts().waiting(),
                part.counts().deadLettering(),
                part.counts().undecided(),
                part.counts().locked(),
                part.heldBack().delayed(),
                part.heldBack().behindKey(),
                part.deadLetterProblem(),
                part.lag(),
                part.lagMs(),
                part.totals().acked(),
                part.totals().redelivered(),
                part.totals().deadLettered(),
                part.totals().rejected(),
                part.totals().skipped(),
                more.unmatched(),
                more.postponed(),
                part.epoch(),
                part.term(),
                part.counts().transactions(),
                part.heldBack().keys().stream().map(BlockedKey::of).toList(),
                part.members().stream().map(Member::of).toList(),
                stream);
    }
}
