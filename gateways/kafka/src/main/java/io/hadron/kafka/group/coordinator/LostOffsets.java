package io.hadron.kafka.group.coordinator;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.LogLoss;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.topic.Topics;
import io.hadron.proto.wire.KafkaLag;
import io.hadron.server.api.kafkagroup.KafkaGroupHost;
import io.hadron.server.kafka.KafkaHost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;

/**
 * Moves an offset back to the end that its partition kept in a later loss. New records have taken
 * the offsets beyond that end, and the group would skip them. The stored offset stays until the
 * group commits again.
 */
final class LostOffsets {
    private final KafkaHost host;
    private final Map<ControlGroup, Long> terms = new LinkedHashMap<>();
    private final List<OffsetFetchResponsePartitions> offsets = new ArrayList<>();

    /** Finds the offsets that are older than a loss of their partition. */
    LostOffsets(KafkaHost host, LiveKeys keys, OffsetFetchResponseGroup group) {
        this.host = host;
        MetadataView view = host.metadata();
        for (var topic : group.topics()) {
            StreamInfo stream = Topics.find(view, topic.name());
            // A mirror gets the same records again.
            if (stream == null || stream.spec().isMirror()) {
                continue;
            }
            for (var offset : topic.partitions()) {
                ControlGroup partition =
                        offset.committedOffset() <= 0
                                ? null
                                : view.controlGroup(
                                        ControlGroupKind.SPC, stream.id(), offset.partitionIndex());
                if (partition != null && !partition.losses().isEmpty()) {
                    add(
                            partition,
                            offset,
                            keys.writtenMs(
                                    GroupRecords.offsetKey(
                                            group.groupId(),
                                            topic.name(),
                                            offset.partitionIndex())));
                }
            }
        }
    }

    private void add(
            ControlGroup partition, OffsetFetchResponsePartitions offset, long committedMs) {
        for (LogLoss loss : partition.losses()) {
            // The epoch also reveals a consumer that commits its old position after the loss.
            int epoch = offset.committedLeaderEpoch();
            if ((committedMs <= loss.timeMs() || (epoch > 0 && epoch < loss.term()))
                    && terms.putIfAbsent(partition, loss.term()) == null) {
                offsets.add(offset);
            }
        }
    }

    boolean isEmpty() {
        return offsets.isEmpty();
    }

    /**
     * Asks the leaders, and changes the offsets. Blocks. Returns whether all leaders have answered.
     */
    boolean rewind() {
        List<KafkaLag> ends = KafkaGroupHost.of(host.api()).endsBefore(terms);
        for (int i = 0; i < ends.size(); i++) {
            KafkaLag end = ends.get(i);
            if (end.getProblem().isEmpty() && end.getOffset() < offsets.get(i).committedOffset()) {
                offsets.get(i).setCommittedOffset(end.getOffset()).setCommittedLeaderEpoch(-1);
            }
        }
        return ends.stream().allMatch(end -> end.getProblem().isEmpty());
    }
}
