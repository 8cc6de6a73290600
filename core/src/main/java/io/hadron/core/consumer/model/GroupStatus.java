package io.hadron.core.consumer.model;

import io.hadron.core.model.ObjectId;
import java.util.List;

/**
 * The current status of a group on this partition.
 *
 * @param progress the group's position in the partition
 * @param members the members in the order in which they joined
 */
public record GroupStatus(
        ObjectId group,
        long epoch,
        boolean paused,
        Progress progress,
        GroupCounters counters,
        List<MemberStatus> members) {

    public GroupStatus {
        members = List.copyOf(members);
    }

    /**
     * The position of a group in the partition.
     *
     * @param head the first offset that was never delivered
     * @param outstanding unfinished offsets below the head: the sum of {@code inFlight}, {@code
     *     waiting} and {@code deadLettering}
     * @param inFlight messages that members hold unsettled
     * @param waiting messages that wait for redelivery
     * @param deadLettering messages that were given up but whose copies are not confirmed yet
     * @param oldestOutstanding the lowest unfinished offset, or the head if there is none
     * @param lag unfinished messages up to the committed end, including those not delivered yet
     * @param parked passed records of open transactions; they do not count as waiting
     * @param locked messages whose ack is in a transaction; they do not count as in flight
     */
    public record Progress(
            long head,
            long outstanding,
            long inFlight,
            long waiting,
            long deadLettering,
            long oldestOutstanding,
            long lag,
            long parked,
            long locked) {}
}
