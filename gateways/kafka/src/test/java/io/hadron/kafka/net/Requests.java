package io.hadron.kafka.net;

import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Small requests for partition 0 of a topic. */
final class Requests {
    /** A version of Produce and Fetch that names topics. */
    static final int VERSION = 12;

    private Requests() {}

    static ProduceRequestData produce(String topic, int valueBytes) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(90_000);
        request.topicData()
                .add(
                        new TopicProduceData()
                                .setName(topic)
                                .setPartitionData(
                                        List.of(
                                                new PartitionProduceData()
                                                        .setRecords(records(valueBytes)))));
        return request;
    }

    static MemoryRecords records(int valueBytes) {
        return MemoryRecords.withRecords(
                Compression.NONE,
                new SimpleRecord(System.currentTimeMillis(), new byte[valueBytes]));
    }

    static FetchRequestData fetch(String topic) {
        var partition = new FetchPartition().setFetchOffset(1).setPartitionMaxBytes(1 << 20);
        return new FetchRequestData()
                .setTopics(
                        List.of(
                                new FetchTopic()
                                        .setTopic(topic)
                                        .setPartitions(List.of(partition))));
    }
}
