package io.hadron.client.admin;

import io.hadron.proto.ErrorCode;
import java.time.Instant;
import java.util.List;

/**
 * The state of a consumer group, collected from the leaders of the stream's partitions. Partitions
 * whose leader did not answer are listed in {@code unanswered} and missing in all sums.
 *
 * @param namespace namespace of the group and its stream
 * @param name name of the group
 * @param stream name of the stream
 * @param id unique id of the group
 * @param paused whether the group is paused in all partitions that answered
 * @param deadLetter name of the dead-letter stream; empty = none. A group without {@code
 *     deadLetter} gets a stream of its own with its first letter
 * @param partitions the partitions that answered, by index
 * @param unanswered the partitions that did not answer; empty = the information is complete
 * @param mirror whether the group takes its progress from the source of a mirror, and so has no
 *     members
 */
public record GroupInfo(
        String namespace,
        String name,
        String stream,
        long id,
        boolean paused,
        String deadLetter,
        List<Partition> partitions,
        List<Unanswered> unanswered,
        boolean mirror) {
    public GroupInfo {
        partitions = List.copyOf(partitions);
        unanswered = List.copyOf(unanswered);
    }

    /** Creates the state of a group that follows no source. */
    public GroupInfo(
            String namespace,
            String name,
            String stream,
            long id,
            boolean paused,
            String deadLetter,
            List<Partition> partitions,
            List<Unanswered> unanswered) {
        this(namespace, name, stream, id, paused, deadLetter, partitions, unanswered, false);
    }

    /** Returns whether all partitions have answered. */
    public boolean isComplete() {
        return unanswered.isEmpty();
    }

    /** Returns the number of partitions of the stream, answered or not. */
    public int partitionCount() {
        return partitions.size() + unanswered.size();
    }

    /**
     * A partition whose leader did not answer.
     *
     * @param partition partition, from 0
     * @param node id of the node that was asked; empty = the partition has no leader
     * @param code error code of the failure
     * @param message reason for the missing answer
     */
    public record Unanswered(int partition, String node, ErrorCode code, String message) {}

    /** Returns the number of unprocessed messages in all partitions that answered. */
    public long lag() {
        return partitions.stream().mapToLong(Partition::lag).sum();
    }

    /** Returns the age of the oldest unprocessed message, in milliseconds. */
    public long lagMs() {
        return partitions.stream().mapToLong(Partition::lagMs).max().orElse(0);
    }

    /**
     * The state of a consumer group in one partition.
     *
     * @param index partition, from 0
     * @param offsets the group's position
     * @param counts unprocessed messages by state
     * @param totals settled messages since the partition's current leader started
     * @param lag number of unprocessed messages, delivered or not
     * @param lagMs age of the oldest unprocessed message, in milliseconds
     * @param epoch number that grows with each seek
     * @param term term of the leader that manages the group in this partition
     * @param members consumers connected to this partition
     * @param deadLetterProblem reason why the next dead letter could not be copied yet; empty =
     *     none
     */
    public record Partition(
            int index,
            Offsets offsets,
            Counts counts,
            Totals totals,
            long lag,
            long lagMs,
            long epoch,
            long term,
            List<Member> members,
            String deadLetterProblem,
            HeldBack heldBack) {
        public Partition {
            members = List.copyOf(members);
        }

        /** A partition in which no message waits for its key or its time. */
        public Partition(
                int index,
                Offsets offsets,
                Counts counts,
                Totals totals,
                long lag,
                long lagMs,
                long epoch,
                long term,
                List<Member> members,
                String deadLetterProblem) {
            this(
                    index,
                    offsets,
                    counts,
                    totals,
                    lag,
                    lagMs,
                    epoch,
                    term,
                    members,
                    deadLetterProblem,
                    new HeldBack(0, 0, List.of()));
        }
    }

    /**
     * The messages that wait for their time or for their key.
     *
     * @param delayed messages that the group has reached, and that are not due; they count neither
     *     as outstanding nor as lag
     * @param behindKey outstanding messages that wait for an earlier one of their key
     * @param keys up to three keys that wait for the oldest messages
     */
    public record HeldBack(long delayed, long behindKey, List<BlockedKey> keys) {
        public HeldBack {
            keys = List.copyOf(keys);
        }
    }

    /**
     * A key whose messages wait for an earlier one.
     *
     * @param key for display: shortened, and in hexadecimal if it is not text
     * @param offset the message that the others wait for
     * @param behind the number of messages that wait
     * @param since the time since which the oldest of them waits
     * @param state the state of the awaited message, for display
     */
    public record BlockedKey(String key, long offset, long behind, Instant since, String state) {}

    /**
     * Positions of a consumer group in a partition.
     *
     * @param head next offset to deliver for the first time
     * @param committedEnd offset after the last committed record
     * @param lowMark first offset still available
     * @param oldestOutstanding oldest delivered but unprocessed offset; -1 = none
     */
    public record Offsets(long head, long committedEnd, long lowMark, long oldestOutstanding) {}

    /**
     * Numbers of unprocessed messages by state.
     *
     * @param outstanding delivered at least once and not processed
     * @param inFlight delivered to a consumer
     * @param waiting waiting for their redelivery
     * @param deadLettering given up, but not yet copied to the dead-letter stream
     * @param undecided unfinished messages of open transactions, also ahead of the head
     * @param locked messages whose ack is part of an open transaction
     * @param transactions the ids of up to five transactions that these messages wait for
     */
    public record Counts(
            long outstanding,
            long inFlight,
            long waiting,
            long deadLettering,
            long undecided,
            long locked,
            List<String> transactions) {
        public Counts {
            transactions = List.copyOf(transactions);
        }

        /** Counts without transactions. */
        public Counts(long outstanding, long inFlight, long waiting, long deadLettering) {
            this(outstanding, inFlight, waiting, deadLettering, 0, 0, List.of());
        }
    }

    /**
     * Numbers of messages by result.
     *
     * @param acked processed
     * @param redelivered delivered again
     * @param deadLettered copied to the dead-letter stream
     * @param rejected rejected by a consumer
     * @param skipped deleted from the stream before they were processed
     */
    public record Totals(
            long acked, long redelivered, long deadLettered, long rejected, long skipped) {}

    /**
     * A consumer connected to a partition.
     *
     * @param name name of the member
     * @param address address of the client
     * @param inFlight number of its unsettled messages
     * @param credit number of further messages that it accepts now
     */
    public record Member(String name, String address, long inFlight, long credit) {}
}
