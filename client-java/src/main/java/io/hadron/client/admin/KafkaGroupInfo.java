package io.hadron.client.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group of Kafka's clients. Streams that the caller may not view are left out.
 *
 * @param id the clients' {@code group.id}
 * @param protocol {@code classic}, {@code consumer}, or {@code none} if the group only keeps
 *     offsets
 * @param state Kafka's word for the state, such as {@code Stable} or {@code Empty}
 * @param members also those without partitions
 * @param positions the partitions with an offset or a member, by stream and index
 */
public record KafkaGroupInfo(
        String id, String protocol, String state, List<Member> members, List<Position> positions) {

    public KafkaGroupInfo {
        members = List.copyOf(members);
        positions = List.copyOf(positions);
    }

    /** Returns the records after the committed offsets, in the partitions that have answered. */
    public long lag() {
        return positions.stream().mapToLong(position -> position.lag().records()).sum();
    }

    /**
     * A member of the group.
     *
     * @param id unique in the group
     * @param clientId the client's {@code client.id}
     * @param host the client's address
     * @param instanceId the client's {@code group.instance.id}; empty = not a static member
     */
    public record Member(String id, String clientId, String host, String instanceId) {}

    /**
     * The group in one partition.
     *
     * @param stream such as {@code shop/orders}
     * @param partition from 0
     * @param offset the committed offset; -1 = none, which counts as no lag
     * @param member the member that has the partition; null = none
     * @param lag the distance from the partition's end
     */
    public record Position(
            String stream, int partition, long offset, @Nullable Member member, Lag lag) {}

    /**
     * The answer of a partition's leader.
     *
     * @param lowMark the first offset still available
     * @param end the offset at which a consumer has read everything
     * @param records the records from the committed offset on
     * @param ageMs the age of the oldest of these records
     * @param problem why the leader has not answered, and the figures are 0; empty = it has
     *     answered
     */
    public record Lag(long lowMark, long end, long records, long ageMs, String problem) {}
}
