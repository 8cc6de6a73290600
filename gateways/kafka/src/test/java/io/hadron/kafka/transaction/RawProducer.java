package io.hadron.kafka.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.client.Reader;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * A transactional producer that sends each request on a new connection, as if from another process.
 * It tries the nodes in turn until one gives a final answer.
 */
final class RawProducer {
    private static final Set<Errors> PASSING =
            EnumSet.of(
                    Errors.NOT_COORDINATOR,
                    Errors.COORDINATOR_NOT_AVAILABLE,
                    Errors.COORDINATOR_LOAD_IN_PROGRESS,
                    Errors.CONCURRENT_TRANSACTIONS,
                    Errors.NOT_LEADER_OR_FOLLOWER,
                    Errors.NOT_ENOUGH_REPLICAS,
                    Errors.REQUEST_TIMED_OUT);

    final String id;
    long producerId = -1;
    short epoch = -1;

    private final Supplier<RawClient> connections;
    private final boolean versionTwo;
    private final Map<String, Integer> sequences = new HashMap<>();

    RawProducer(Supplier<RawClient> connections, String id, int transactionVersion) {
        this.connections = connections;
        this.id = id;
        this.versionTwo = transactionVersion == 2;
    }

    /** Returns a producer that has only the id and the epoch of this one, as Flink restores it. */
    RawProducer copy(String transactionalId) {
        RawProducer copy = new RawProducer(connections, transactionalId, versionTwo ? 2 : 1);
        copy.adopt(producerId, epoch);
        return copy;
    }

    /** Returns the node that leads the controller. The first call creates the controllers. */
    int coordinator() {
        FindCoordinatorResponseData found =
                call(
                        new FindCoordinatorRequestData().setKeyType((byte) 1).setKey(id),
                        3,
                        FindCoordinatorResponseData::errorCode);
        return found.nodeId();
    }

    RawProducer started() {
        coordinator();
        assertThat(init(600_000)).isEqualTo(Errors.NONE);
        return this;
    }

    Errors init(int timeoutMs) {
        var request =
                new InitProducerIdRequestData()
                        .setTransactionalId(id)
                        .setTransactionTimeoutMs(timeoutMs)
                        .setProducerId(producerId)
                        .setProducerEpoch(epoch);
        InitProducerIdResponseData answer =
                call(request, versionTwo ? 5 : 3, InitProducerIdResponseData::errorCode);
        if (answer.errorCode() == 0) {
            adopt(answer.producerId(), answer.producerEpoch());
        }
        return Errors.forCode(answer.errorCode());
    }

    /** Returns the errors in the order of the partitions. */
    List<Errors> add(String topic, Integer... partitions) {
        var request =
                new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId(id)
                        .setV3AndBelowProducerId(producerId)
                        .setV3AndBelowProducerEpoch(epoch);
        request.v3AndBelowTopics()
                .add(
                        new AddPartitionsToTxnTopic()
                                .setName(topic)
                                .setPartitions(List.of(partitions)));
        AddPartitionsToTxnResponseData answer =
                call(request, 3, data -> errorOf(data, topic, partitions[0]));
        return Stream.of(partitions)
                .map(index -> Errors.forCode(errorOf(answer, topic, index)))
                .toList();
    }

    private static short errorOf(AddPartitionsToTxnResponseData answer, String topic, int index) {
        return answer.resultsByTopicV3AndBelow()
                .find(topic)
                .resultsByPartition()
                .find(index)
                .partitionErrorCode();
    }

    Errors addOffsets(String group) {
        var request =
                new AddOffsetsToTxnRequestData()
                        .setTransactionalId(id)
                        .setProducerId(producerId)
                        .setProducerEpoch(epoch)
                        .setGroupId(group);
        return Errors.forCode(call(request, 3, AddOffsetsToTxnResponseData::errorCode).errorCode());
    }

    /** Adds the partition where the version needs that, and writes a record. */
    void write(String topic, int partition, String value) {
        if (!versionTwo) {
            assertThat(add(topic, partition)).containsExactly(Errors.NONE);
        }
        assertThat(produce(topic, partition, value)).isEqualTo(Errors.NONE);
    }

    Errors produce(String topic, int partition, String value) {
        int sequence = sequences.getOrDefault(topic + "/" + partition, 0);
        Errors error =
                Errors.forCode(
                        errorOf(
                                call(
                                        batch(topic, partition, sequence, value),
                                        versionTwo ? 12 : 9,
                                        RawProducer::errorOf)));
        if (error == Errors.NONE) {
            sequences.put(topic + "/" + partition, sequence + 1);
        }
        return error;
    }

    ProduceRequestData batch(String topic, int partition, int sequence, String value) {
        var record =
                new SimpleRecord(
                        System.currentTimeMillis(), value.getBytes(StandardCharsets.UTF_8));
        var records =
                MemoryRecords.withTransactionalRecords(
                        Compression.NONE, producerId, epoch, sequence, record);
        var request =
                new ProduceRequestData()
                        .setTransactionalId(id)
                        .setAcks((short) -1)
                        .setTimeoutMs(60_000);
        request.topicData()
                .add(
                        new TopicProduceData()
                                .setName(topic)
                                .setPartitionData(
                                        List.of(
                                                new PartitionProduceData()
                                                        .setIndex(partition)
                                                        .setRecords(records))));
        return request;
    }

    static short errorOf(ProduceResponseData answer) {
        return answer.responses().iterator().next().partitionResponses().getFirst().errorCode();
    }

    Errors end(boolean commit) {
        var request =
                new EndTxnRequestData()
                        .setTransactionalId(id)
                        .setProducerId(producerId)
                        .setProducerEpoch(epoch)
                        .setCommitted(commit);
        EndTxnResponseData answer =
                call(request, versionTwo ? 5 : 3, EndTxnResponseData::errorCode);
        if (answer.errorCode() == 0 && versionTwo) {
            adopt(answer.producerId(), answer.producerEpoch());
        }
        return Errors.forCode(answer.errorCode());
    }

    DescribeTransactionsResponseData.TransactionState describe() {
        DescribeTransactionsResponseData answer =
                call(
                        new DescribeTransactionsRequestData().setTransactionalIds(List.of(id)),
                        0,
                        data -> data.transactionStates().getFirst().errorCode());
        return answer.transactionStates().getFirst();
    }

    List<String> list(ListTransactionsRequestData filters) {
        ListTransactionsResponseData answer =
                call(filters, 2, ListTransactionsResponseData::errorCode);
        Errors.forCode(answer.errorCode()).maybeThrow();
        return answer.transactionStates().stream().map(state -> state.transactionalId()).toList();
    }

    private void adopt(long nextId, short nextEpoch) {
        producerId = nextId;
        epoch = nextEpoch;
        sequences.clear();
    }

    <A extends ApiMessage> A call(ApiMessage request, int version, Function<A, Short> error) {
        List<A> answers = new ArrayList<>();
        TestCluster.until(() -> {
            try (RawClient client = connections.get()) {
                answers.add(client.<A>call(request, version));
                return !PASSING.contains(Errors.forCode(error.apply(answers.getLast())));
            }
        });
        return answers.getLast();
    }

    /**
     * Reads the first records of a stream with the native client, which sees only committed ones.
     */
    static List<String> read(HadronClient client, String stream, int count) {
        try (Reader reader = client.reader(stream).open()) {
            return Stream.generate(
                            () -> Objects.requireNonNull(reader.poll(TestCluster.PATIENCE)).value())
                    .map(value -> new String(value, StandardCharsets.UTF_8))
                    .limit(count)
                    .toList();
        }
    }
}
