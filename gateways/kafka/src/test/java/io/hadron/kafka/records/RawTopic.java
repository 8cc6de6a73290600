package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.jspecify.annotations.Nullable;

/** Single requests on one topic. A method without a partition means the first one. */
record RawTopic(RawClient client, String name) implements AutoCloseable {
    static final int PRODUCE = 11;
    static final int FETCH = 12;
    static final long LATEST = ListOffsetsRequest.LATEST_TIMESTAMP;
    static final long EARLIEST = ListOffsetsRequest.EARLIEST_TIMESTAMP;

    /** Creates a stream with these fields of its spec. */
    static RawTopic create(TestCluster cluster, String spec) {
        String name = TestCluster.unique("records");
        cluster.apply("{kind: Stream, metadata: {name: " + name + "}, spec: {" + spec + "}}");
        RawTopic topic = new RawTopic(cluster.raw(1), name);
        var all =
                IntStream.range(0, topic.metadata().partitions().size())
                        .mapToObj(i -> readFrom(i, 0))
                        .toArray(FetchPartition[]::new);
        until(() -> topic.fetch(topic.fetching(all)).stream().allMatch(it -> it.errorCode() == 0));
        return topic;
    }

    ProduceRequestData producing(int partition, @Nullable MemoryRecords batch) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        var topic = new TopicProduceData().setName(name);
        topic.partitionData().add(new PartitionProduceData().setIndex(partition).setRecords(batch));
        request.topicData().add(topic);
        return request;
    }

    PartitionProduceResponse produce(@Nullable MemoryRecords batch) {
        return produce(producing(0, batch), PRODUCE);
    }

    PartitionProduceResponse produce(ProduceRequestData request, int version) {
        client.send(request, version);
        return produced().getFirst();
    }

    List<PartitionProduceResponse> produced() {
        return client.<ProduceResponse>receive()
                .data()
                .responses()
                .iterator()
                .next()
                .partitionResponses();
    }

    /** Returns the base offset. */
    long append(int partition, MemoryRecords batch) {
        PartitionProduceResponse answer = produce(producing(partition, batch), PRODUCE);
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.NONE);
        return answer.baseOffset();
    }

    static FetchPartition readFrom(int partition, long offset) {
        return new FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
    }

    FetchRequestData fetching(FetchPartition... partitions) {
        return new FetchRequestData()
                .setMinBytes(1)
                .setTopics(
                        List.of(
                                new FetchTopic()
                                        .setTopic(name)
                                        .setPartitions(List.of(partitions))));
    }

    PartitionData fetch(long offset) {
        return fetch(fetching(readFrom(0, offset))).getFirst();
    }

    PartitionData fetchCommitted(long offset) {
        return fetch(fetching(readFrom(0, offset)).setIsolationLevel((byte) 1)).getFirst();
    }

    List<PartitionData> fetch(FetchRequestData request) {
        client.send(request, FETCH);
        return fetched();
    }

    List<PartitionData> fetched() {
        return client.<FetchResponse>receive().data().responses().getFirst().partitions();
    }

    ListOffsetsPartitionResponse list(long timestamp) {
        return list(timestamp, IsolationLevel.READ_UNCOMMITTED);
    }

    ListOffsetsPartitionResponse list(long timestamp, IsolationLevel level) {
        return client.<ListOffsetsResponseData>call(
                        listing(timestamp).setIsolationLevel(level.id()), 7)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    ListOffsetsRequestData listing(long timestamp) {
        var topic =
                new ListOffsetsTopic()
                        .setName(name)
                        .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(timestamp)));
        return new ListOffsetsRequestData().setReplicaId(-1).setTopics(List.of(topic));
    }

    EpochEndOffset endOf(int epoch) {
        var request = new OffsetForLeaderEpochRequestData();
        request.topics()
                .add(
                        new OffsetForLeaderTopic()
                                .setTopic(name)
                                .setPartitions(
                                        List.of(
                                                new OffsetForLeaderPartition()
                                                        .setLeaderEpoch(epoch))));
        return client.<OffsetForLeaderEpochResponseData>call(request, 4)
                .topics()
                .find(name)
                .partitions()
                .getFirst();
    }

    DeleteRecordsPartitionResult deleteBefore(long offset) {
        var topic =
                new DeleteRecordsTopic()
                        .setName(name)
                        .setPartitions(List.of(new DeleteRecordsPartition().setOffset(offset)));
        return client.<DeleteRecordsResponseData>call(
                        new DeleteRecordsRequestData().setTopics(List.of(topic)), 2)
                .topics()
                .find(name)
                .partitions()
                .find(0);
    }

    Uuid id() {
        return metadata().topicId();
    }

    private MetadataResponseData.MetadataResponseTopic metadata() {
        return client.<MetadataResponse>call(
                        new MetadataRequest.Builder(List.of(name), false).build((short) 12))
                .data()
                .topics()
                .find(name);
    }

    static void assertError(short code, Errors expected) {
        assertThat(Errors.forCode(code)).isEqualTo(expected);
    }

    @Override
    public void close() {
        client.close();
    }
}
