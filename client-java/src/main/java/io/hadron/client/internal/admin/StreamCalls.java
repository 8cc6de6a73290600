package io.hadron.client.internal.admin;

import io.hadron.client.StartAt;
import io.hadron.client.admin.Explanation;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.client.admin.Recovery;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Starts;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.proto.batch.Origins;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.ExplainRequest;
import io.hadron.proto.wire.ExplainResponse;
import io.hadron.proto.wire.OffsetRequest;
import io.hadron.proto.wire.OffsetResponse;
import io.hadron.proto.wire.RecoverRequest;
import io.hadron.proto.wire.RecoverResponse;
import io.hadron.proto.wire.TrimRequest;
import io.hadron.proto.wire.TrimResponse;
import java.util.List;
import java.util.stream.IntStream;

/** Asks about the partitions of streams, trims them, and recovers them by force. */
final class StreamCalls {

    private final Lane lane;
    private final BlockingCalls calls;

    StreamCalls(Lane lane) {
        this.lane = lane;
        this.calls = new BlockingCalls(lane);
    }

    Explanation explain(String stream, int partition, long offset, String group) {
        ExplainResponse response = askExplanation(stream, partition, offset, group);
        return new Explanation(response.getReason(), response.getText());
    }

    ExplainResponse askExplanation(String stream, int partition, long offset, String group) {
        String groupName = StreamName.parse(group).name();
        return calls.atLeader(
                Method.EXPLAIN,
                StreamName.parse(stream),
                partition,
                controlGroup ->
                        ExplainRequest.newBuilder()
                                .setGroup(controlGroup)
                                .setOffset(offset)
                                .setConsumerGroup(groupName)
                                .build(),
                ExplainResponse.parser());
    }

    long trim(String stream, int partition, long before) {
        TrimResponse response =
                calls.atLeader(
                        Method.TRIM,
                        StreamName.parse(stream),
                        partition,
                        controlGroup ->
                                TrimRequest.newBuilder()
                                        .setGroup(controlGroup)
                                        .setBefore(before)
                                        .build(),
                        TrimResponse.parser());
        response.getWarningsList().forEach(lane.notices()::tell);
        return response.getLowMark();
    }

    List<PartitionOffsets> offsets(String stream, StartAt start) {
        return histories(stream, start, false).stream().map(PartitionHistory::offsets).toList();
    }

    List<PartitionHistory> histories(String stream, StartAt start, boolean withOrigins) {
        return IntStream.range(0, calls.partitionsOf(StreamName.parse(stream)))
                .mapToObj(partition -> history(stream, partition, start, withOrigins))
                .toList();
    }

    PartitionHistory history(String stream, int partition, StartAt start, boolean withOrigins) {
        OffsetResponse response =
                calls.atLeader(
                        Method.OFFSET,
                        StreamName.parse(stream),
                        partition,
                        controlGroup ->
                                OffsetRequest.newBuilder()
                                        .setGroup(controlGroup)
                                        .setStart(Starts.wire(start))
                                        .setWithOrigins(withOrigins)
                                        .build(),
                        OffsetResponse.parser());
        var offsets =
                new PartitionOffsets(
                        partition,
                        response.getOffset(),
                        response.getLowMark(),
                        response.getCommittedEnd(),
                        response.hasHidden() ? response.getHidden() : -1);
        Origins origins = Origins.decode(response.getOrigins().asReadOnlyByteBuffer());
        return new PartitionHistory(offsets, origins, response.getMirror());
    }

    List<StreamMetadata> metadata(List<String> streams) {
        return FromWire.metadata(calls.metadata(streams));
    }

    Recovery recover(String stream, int partition, String node, boolean acceptLoss, String reason) {
        StreamName name = StreamName.parse(stream);
        List<StreamMetadata.PartitionMetadata> partitions =
                metadata(List.of(name.toString())).get(0).partitions();
        long term =
                partitions.stream()
                        .filter(p -> p.index() == partition)
                        .mapToLong(StreamMetadata.PartitionMetadata::term)
                        .findFirst()
                        .orElse(0);
        RecoverRequest request =
                RecoverRequest.newBuilder()
                        .setStream(name.toString())
                        .setPartition(partition)
                        .setLeader(node)
                        .setAcceptLoss(acceptLoss)
                        .setReason(reason)
                        .setExpectedTerm(term)
                        .build();
        RecoverResponse response = calls.call(Method.RECOVER, request, RecoverResponse.parser());
        return new Recovery(response.getTerm(), response.getLostList());
    }
}
