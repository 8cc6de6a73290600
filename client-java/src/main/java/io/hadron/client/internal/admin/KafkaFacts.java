package io.hadron.client.internal.admin;

import io.hadron.proto.wire.LinkKafkaGroup;
import io.hadron.proto.wire.LinkKafkaSurvey;
import java.util.List;
import java.util.Map;

/**
 * What a node has found at the Kafka of a link. Parts that were not asked for are empty.
 *
 * @param names of all topics
 * @param groupsProblem why groups may be missing; empty = none
 */
public record KafkaFacts(
        List<String> names,
        List<Topic> topics,
        List<Group> groups,
        List<Transaction> transactions,
        List<Omitted> omissions,
        String groupsProblem) {

    /**
     * @param yaml a stream with the configs in force; empty if the topic cannot be copied
     * @param starts by partition; empty = unknown
     * @param retained the first offsets that the retention promises; -1 = none is known
     */
    public record Topic(
            String name, int partitions, String yaml, List<Long> starts, List<Long> retained) {}

    /**
     * @param reads all topics of the group, also those that were not asked for
     */
    public record Group(String id, int members, List<Reading> reads) {}

    /**
     * @param assigned whether a member reads the topic, or may do so after a rebalance
     * @param offsets the committed ones, by partition
     */
    public record Reading(String topic, boolean assigned, Map<Integer, Long> offsets) {}

    /**
     * An open transaction.
     *
     * @param id empty = unknown
     */
    public record Transaction(String id, String topic, int partition, long firstOffset) {}

    /**
     * Something that does not carry over.
     *
     * @param topic empty if it concerns no single topic
     */
    public record Omitted(String kind, String name, String reason, String topic) {}

    /** Stands for clients that could not be read. */
    public static KafkaFacts unknown(String problem) {
        return new KafkaFacts(List.of(), List.of(), List.of(), List.of(), List.of(), problem);
    }

    static KafkaFacts of(LinkKafkaSurvey found) {
        return new KafkaFacts(
                List.copyOf(found.getNamesList()),
                found.getTopicsList().stream()
                        .map(each ->
                                new Topic(
                                        each.getName(),
                                        each.getPartitions(),
                                        each.getYaml(),
                                        List.copyOf(each.getStartsList()),
                                        List.copyOf(each.getRetainedList())))
                        .toList(),
                found.getGroupsList().stream().map(KafkaFacts::group).toList(),
                found.getTransactionsList().stream()
                        .map(each ->
                                new Transaction(
                                        each.getId(),
                                        each.getTopic(),
                                        each.getPartition(),
                                        each.getFirstOffset()))
                        .toList(),
                found.getOmissionsList().stream()
                        .map(each ->
                                new Omitted(
                                        each.getKind(),
                                        each.getName(),
                                        each.getReason(),
                                        each.getTopic()))
                        .toList(),
                found.getGroupsProblem());
    }

    private static Group group(LinkKafkaGroup group) {
        return new Group(
                group.getId(),
                group.getMembers(),
                group.getReadsList().stream()
                        .map(each ->
                                new Reading(
                                        each.getTopic(),
                                        each.getAssigned(),
                                        Map.copyOf(each.getOffsetsMap())))
                        .toList());
    }
}
