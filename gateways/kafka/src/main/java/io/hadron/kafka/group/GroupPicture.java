package io.hadron.kafka.group;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.topic.Topics;
import io.hadron.proto.wire.KafkaGroupState;
import io.hadron.proto.wire.KafkaPosition;
import io.hadron.proto.wire.KafkaStreamPositions;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.jspecify.annotations.Nullable;

/** Joins the members and the offsets of one group, in the terms of the native protocol. */
final class GroupPicture {
    private final KafkaGroupState.Builder group;
    private final MetadataView view;
    private final Map<String, Map<Integer, KafkaPosition.Builder>> streams = new TreeMap<>();

    GroupPicture(String id, MetadataView view) {
        this.group = KafkaGroupState.newBuilder().setId(id);
        this.view = view;
    }

    void add(DescribeGroupsResponseData.DescribedGroup classic) {
        group.setProtocol(classic.protocolType().isEmpty() ? "none" : "classic")
                .setState(classic.groupState());
        for (var member : classic.members()) {
            int index =
                    addMember(
                            member.memberId(),
                            member.clientId(),
                            member.clientHost(),
                            member.groupInstanceId());
            if (classic.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE)) {
                assignment(member.memberAssignment())
                        .forEach(each -> at(each.topic(), each.partition()).setMember(index));
            }
        }
    }

    /** The group's leader writes these bytes as it likes, and they are empty during a rebalance. */
    private static List<TopicPartition> assignment(byte[] bytes) {
        try {
            return ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(bytes)).partitions();
        } catch (SchemaException e) {
            return List.of();
        }
    }

    void add(ConsumerGroupDescribeResponseData.DescribedGroup consumers) {
        group.setProtocol("consumer").setState(consumers.groupState());
        for (var member : consumers.members()) {
            int index =
                    addMember(
                            member.memberId(),
                            member.clientId(),
                            member.clientHost(),
                            member.instanceId());
            for (var topic : member.assignment().topicPartitions()) {
                topic.partitions()
                        .forEach(partition -> at(topic.topicName(), partition).setMember(index));
            }
        }
    }

    void add(OffsetFetchResponseGroup offsets) {
        for (var topic : offsets.topics()) {
            topic.partitions()
                    .forEach(each ->
                            at(topic.name(), each.partitionIndex())
                                    .setOffset(Math.max(-1, each.committedOffset())));
        }
    }

    KafkaGroupState build() {
        streams.forEach((name, positions) -> {
            KafkaStreamPositions.Builder stream = group.addStreamsBuilder().setStream(name);
            positions.values().forEach(stream::addPartitions);
        });
        return group.build();
    }

    private int addMember(String id, String clientId, String host, @Nullable String instanceId) {
        group.addMembersBuilder()
                .setId(id)
                .setClientId(clientId)
                .setHost(host.substring(host.indexOf('/') + 1))
                .setInstanceId(Objects.requireNonNullElse(instanceId, ""));
        return group.getMembersCount() - 1;
    }

    /** The position of a partition that does not exist is not kept. */
    private KafkaPosition.Builder at(String topic, int partition) {
        KafkaPosition.Builder first =
                KafkaPosition.newBuilder().setPartition(partition).setOffset(-1);
        StreamInfo stream = Topics.find(view, topic);
        return stream == null || Topics.partition(view, stream, partition) == null
                ? first
                : streams.computeIfAbsent(stream.name().toString(), _ -> new TreeMap<>())
                        .computeIfAbsent(partition, _ -> first);
    }
}
