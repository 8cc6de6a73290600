package io.hadron.links.kafka;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a Kafka cluster at one moment.
 *
 * @param topics all that were asked for, by name
 * @param confirmed whether all asked brokers have answered. One broker's metadata may be old
 */
public record KafkaLayout(
        String clusterId,
        List<BrokerAddress> brokers,
        Map<String, Topic> topics,
        boolean confirmed) {
    /** Before this version, the epochs in the metadata may be old (KAFKA-9212). */
    private static final int RELIABLE_EPOCHS = 9;

    /**
     * A topic. One that does not exist has no partitions and no problem.
     *
     * @param id zero before Kafka 2.8
     */
    public record Topic(Uuid id, List<Partition> partitions, @Nullable KafkaProblem problem) {
        public static final Topic MISSING = new Topic(Uuid.ZERO_UUID, List.of(), null);

        /** Returns the id as text; empty = Kafka is too old for ids. */
        public String idText() {
            return id.equals(Uuid.ZERO_UUID) ? "" : id.toString();
        }

        private Topic merged(Topic other) {
            if (problem != null || other.problem != null) {
                return problem != null ? other : this;
            }
            if (!id.equals(other.id) || partitions.size() != other.partitions.size()) {
                return new Topic(
                        id,
                        List.of(),
                        KafkaProblem.unreachable("Kafka's brokers do not agree on the topic yet"));
            }
            return new Topic(
                    id,
                    partitions.stream()
                            .map(own -> own.newer(other.partitions.get(own.index)))
                            .toList(),
                    null);
        }
    }

    /**
     * A partition under one leader.
     *
     * @param epoch of the leader; -1 = unknown
     */
    public record Partition(
            String topic, Uuid topicId, int index, @Nullable BrokerAddress leader, int epoch) {
        boolean hasId() {
            return !topicId.equals(Uuid.ZERO_UUID);
        }

        TopicPartition key() {
            return new TopicPartition(topic, index);
        }

        private Partition newer(Partition other) {
            return other.epoch > epoch ? other : this;
        }

        @Override
        public String toString() {
            return topic + "/" + index;
        }
    }

    static KafkaLayout read(BrokerLine line, Collection<String> names) {
        var request =
                new MetadataRequestData()
                        .setAllowAutoTopicCreation(false)
                        .setTopics(
                                names.stream()
                                        .distinct()
                                        .map(name -> new MetadataRequestTopic().setName(name))
                                        .toList());
        MetadataResponseData answer = line.call(SourceApi.METADATA, _ -> request);
        if (answer.brokers().isEmpty()) {
            throw KafkaProblem.unreachable(line + " has not joined its cluster yet");
        }
        Map<Integer, BrokerAddress> brokers = new TreeMap<>();
        answer.brokers()
                .forEach(each ->
                        brokers.put(each.nodeId(), new BrokerAddress(each.host(), each.port())));
        boolean epochs = line.version(SourceApi.METADATA) >= RELIABLE_EPOCHS;
        Map<String, Topic> topics = new HashMap<>();
        answer.topics().forEach(each -> topics.put(each.name(), parse(each, brokers, epochs)));
        return new KafkaLayout(
                String.valueOf(answer.clusterId()), List.copyOf(brokers.values()), topics, true);
    }

    private static Topic parse(
            MetadataResponseTopic topic, Map<Integer, BrokerAddress> brokers, boolean epochs) {
        if (topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
            return Topic.MISSING;
        }
        List<Partition> partitions =
                topic.partitions().stream()
                        .map(each ->
                                new Partition(
                                        topic.name(),
                                        topic.topicId(),
                                        each.partitionIndex(),
                                        brokers.get(each.leaderId()),
                                        epochs ? each.leaderEpoch() : -1))
                        .sorted(Comparator.comparingInt(Partition::index))
                        .toList();
        boolean whole =
                !partitions.isEmpty() && partitions.getLast().index == partitions.size() - 1;
        short error =
                topic.errorCode() != 0 || whole
                        ? topic.errorCode()
                        : Errors.LEADER_NOT_AVAILABLE.code();
        return error == 0
                ? new Topic(topic.topicId(), partitions, null)
                : new Topic(
                        topic.topicId(),
                        List.of(),
                        KafkaProblem.of(error, "the topic " + topic.name()));
    }

    public Topic topic(String name) {
        return topics.getOrDefault(name, Topic.MISSING);
    }

    /** Adds the answer of another broker; null = it gave none. */
    KafkaLayout merged(@Nullable KafkaLayout other) {
        if (other == null || !other.clusterId.equals(clusterId)) {
            return new KafkaLayout(clusterId, brokers, topics, false);
        }
        Map<String, Topic> all = new HashMap<>(topics);
        all.replaceAll((name, own) -> own.merged(other.topic(name)));
        return new KafkaLayout(
                clusterId,
                Stream.concat(brokers.stream(), other.brokers.stream()).distinct().toList(),
                all,
                confirmed);
    }
}
