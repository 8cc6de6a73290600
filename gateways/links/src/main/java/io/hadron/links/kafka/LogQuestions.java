package io.hadron.links.kafka;

import io.hadron.core.mirror.KafkaLogSight;
import io.hadron.links.kafka.KafkaLayout.Partition;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Asks one leader about the logs of many partitions at once. Blocks. */
final class LogQuestions {
    private static final int CONSUMER = -1;

    private final Map<TopicPartition, ListOffsetsPartitionResponse> starts;
    private final Map<TopicPartition, ListOffsetsPartitionResponse> ends;
    private final Map<TopicPartition, EpochEndOffset> epochs = new HashMap<>();

    /**
     * @param copied the last copied epoch of each partition; -1 = unknown
     */
    LogQuestions(BrokerLine line, Map<Partition, Integer> copied) {
        starts = offsets(line, copied.keySet(), ListOffsetsRequest.EARLIEST_TIMESTAMP);
        ends = offsets(line, copied.keySet(), ListOffsetsRequest.LATEST_TIMESTAMP);
        if (line.version(SourceApi.EPOCHS) >= 0) {
            askEpochs(line, copied);
        }
    }

    private void askEpochs(BrokerLine line, Map<Partition, Integer> copied) {
        var request = new OffsetForLeaderEpochRequestData().setReplicaId(CONSUMER);
        copied.forEach((partition, epoch) -> {
            if (request.topics().find(partition.topic()) == null) {
                request.topics().add(new OffsetForLeaderTopic().setTopic(partition.topic()));
            }
            request.topics()
                    .find(partition.topic())
                    .partitions()
                    .add(
                            new OffsetForLeaderPartition()
                                    .setPartition(partition.index())
                                    .setCurrentLeaderEpoch(partition.epoch())
                                    .setLeaderEpoch(epoch < 0 ? partition.epoch() : epoch));
        });
        for (var topic : line.call(SourceApi.EPOCHS, _ -> request).topics()) {
            topic.partitions()
                    .forEach(each ->
                            epochs.put(new TopicPartition(topic.topic(), each.partition()), each));
        }
    }

    static Map<TopicPartition, ListOffsetsPartitionResponse> offsets(
            BrokerLine line, Collection<Partition> partitions, long which) {
        Map<String, ListOffsetsTopic> topics = new HashMap<>();
        for (Partition each : new HashSet<>(partitions)) {
            topics.computeIfAbsent(each.topic(), name -> new ListOffsetsTopic().setName(name))
                    .partitions()
                    .add(
                            new ListOffsetsPartition()
                                    .setPartitionIndex(each.index())
                                    .setCurrentLeaderEpoch(each.epoch())
                                    .setTimestamp(which));
        }
        var request =
                new ListOffsetsRequestData()
                        .setReplicaId(CONSUMER)
                        .setTopics(List.copyOf(topics.values()));
        Map<TopicPartition, ListOffsetsPartitionResponse> found = new HashMap<>();
        for (var topic : line.call(SourceApi.OFFSETS, _ -> request).topics()) {
            topic.partitions()
                    .forEach(each ->
                            found.put(
                                    new TopicPartition(topic.name(), each.partitionIndex()), each));
        }
        return found;
    }

    /** Returns the answers for one partition, or throws its error. */
    KafkaLogSight sight(Partition partition) {
        EpochEndOffset epoch = epochs.getOrDefault(partition.key(), new EpochEndOffset());
        KafkaProblem.check(epoch.errorCode(), partition.toString());
        return new KafkaLogSight(
                offset(starts, partition),
                offset(ends, partition),
                partition.epoch(),
                epoch.leaderEpoch(),
                epoch.endOffset());
    }

    static long offset(Map<TopicPartition, ListOffsetsPartitionResponse> all, Partition partition) {
        ListOffsetsPartitionResponse found =
                all.getOrDefault(partition.key(), new ListOffsetsPartitionResponse());
        KafkaProblem.check(found.errorCode(), partition.toString());
        if (found.offset() < 0) {
            throw KafkaProblem.unreachable("Kafka shows no offsets of " + partition);
        }
        return found.offset();
    }
}
