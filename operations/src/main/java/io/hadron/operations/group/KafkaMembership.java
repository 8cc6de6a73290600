package io.hadron.operations.group;

import io.hadron.client.admin.KafkaGroupInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members of a group of Kafka's clients, and the state of their protocol.
 *
 * @param protocol {@code classic}, {@code consumer}, or {@code none} if the group only keeps
 *     offsets
 * @param state Kafka's word for the state, such as {@code Stable} or {@code Empty}
 * @param members all members, also those without partitions
 */
public record KafkaMembership(String protocol, String state, List<Member> members) {
    /**
     * One of Kafka's clients in a group.
     *
     * @param id unique in the group
     * @param clientId the client's {@code client.id}
     * @param host the client's address
     * @param instanceId the client's {@code group.instance.id}; empty = not a static member
     * @param partitions the number of partitions that it has
     */
    public record Member(
            String id, String clientId, String host, String instanceId, long partitions) {}

    static KafkaMembership of(KafkaGroupInfo group) {
        Map<KafkaGroupInfo.Member, Long> held =
                group.positions().stream()
                        .flatMap(position -> Stream.ofNullable(position.member()))
                        .collect(Collectors.groupingBy(member -> member, Collectors.counting()));
        List<Member> members = new ArrayList<>();
        for (KafkaGroupInfo.Member one : group.members()) {
            long partitions = held.getOrDefault(one, 0L);
            members.add(
                    new Member(one.id(), one.clientId(), one.host(), one.instanceId(), partitions));
        }
        return new KafkaMembership(group.protocol(), group.state(), members);
    }
}
