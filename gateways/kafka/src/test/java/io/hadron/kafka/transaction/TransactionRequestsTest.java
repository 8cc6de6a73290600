package io.hadron.kafka.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.StartAt;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.TransactionInfo;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.proto.TransactionIds;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionRequestsTest {
    private final TestCluster node = TestCluster.single();
    private final String topic = node.newTopic(1);
    private final String id = TestCluster.unique("sink");

    private RawProducer producer(String transactionalId, int version) {
        return new RawProducer(() -> node.raw(1), transactionalId, version);
    }

    private List<String> read(int count) {
        return RawProducer.read(node.hadron(), topic, count);
    }

    private void commit(RawProducer producer, String value) {
        producer.write(topic, 0, value);
        assertThat(producer.end(true)).isEqualTo(Errors.NONE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void readersGetOnlyCommittedRecords(int version) {
        RawProducer producer = producer(id, version).started();
        commit(producer, "first");
        producer.write(topic, 0, "aborted");
        assertThat(producer.addOffsets("billing")).isEqualTo(Errors.NONE);
        assertThat(producer.end(false)).isEqualTo(Errors.NONE);
        commit(producer, "last");
        assertThat(read(2)).containsExactly("first", "last");
        assertThat(producer.epoch).isEqualTo((short) (version == 2 ? 3 : 0));
    }

    @ParameterizedTest
    @CsvSource({"1, INVALID_PRODUCER_EPOCH", "2, PRODUCER_FENCED"})
    void aNewInstanceFencesTheOldOne(int version, Errors ofInit) {
        RawProducer zombie = producer(id, version).started();
        zombie.write(topic, 0, "open");
        RawProducer next = producer(id, version).started();
        assertThat(zombie.produce(topic, 0, "late")).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(zombie.add(topic, 0)).containsExactly(Errors.PRODUCER_FENCED);
        assertThat(zombie.end(true)).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(zombie.init(1_000)).isEqualTo(ofInit);
        commit(next, "new");
        assertThat(read(1)).containsExactly("new");
    }

    @ParameterizedTest
    @CsvSource({"1, INVALID_TXN_STATE", "2, INVALID_PRODUCER_EPOCH"})
    void aBatchAfterItsMarkerIsRefused(int version, Errors error) {
        RawProducer producer = producer(id, version).started();
        RawProducer late = producer.copy(id);
        commit(producer, "first");
        assertThat(late.produce(topic, 0, "late")).isEqualTo(error);
    }

    @Test
    void aTransactionLeavesNoMarkerInAMirror() {
        node.apply("{kind: Stream, metadata: {name: " + id + "}, spec: {mirror: {restore: test}}}");
        RawProducer producer = producer(id, 1).started();
        assertThat(producer.add(id, 0)).containsExactly(Errors.NONE);
        assertThat(producer.produce(id, 0, "refused")).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
        assertThat(producer.end(false)).isEqualTo(Errors.NONE);
        commit(producer, "next");

        assertThat(node.hadron().admin().offsets(id, StartAt.first()).getFirst().committedEnd())
                .isZero();
    }

    @Test
    void heldBatchesKeepTheirOrderAndRetriesAreStoredOnce() {
        RawProducer producer = producer(id, 2).started();
        List<Integer> sequences = List.of(0, 1, 1, 2, 0, 3);
        TestCluster.until(() -> {
            try (RawClient client = node.raw(1)) {
                sequences.forEach(n -> client.send(producer.batch(topic, 0, n, "r" + n), 12));
                return sequences.stream()
                        .allMatch(_ ->
                                RawProducer.errorOf(client.<ProduceResponse>receive().data()) == 0);
            }
        });
        producer.end(true);
        assertThat(read(4)).containsExactly("r0", "r1", "r2", "r3");
    }

    @Test
    void aProducerIdWorksOnlyWithItsTransactionalId() {
        // Both texts have the same hash, and so the same controller.
        RawProducer owner = producer(id + "Aa", 2).started();
        producer(id + "BB", 2).started();
        owner.write(topic, 0, "own");
        for (RawProducer other : List.of(owner.copy(id + "BB"), owner.copy(id + "Ab"))) {
            assertThat(other.produce(topic, 0, "foreign"))
                    .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
            assertThat(other.end(false)).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        }
        assertThat(owner.end(true)).isEqualTo(Errors.NONE);
    }

    @Test
    void badRequestsChangeNothing() {
        RawProducer producer = producer(id, 1).started();
        assertThat(List.of(0, -1, 3_600_001))
                .map(producer::init)
                .containsOnly(Errors.INVALID_TRANSACTION_TIMEOUT);
        assertThat(producer.copy("").init(1_000)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(producer.copy("").end(true)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(producer.add(topic, 0, 1))
                .containsExactly(Errors.OPERATION_NOT_ATTEMPTED, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(producer.add("_hadron..transactions", 0))
                .containsExactly(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        producer.epoch = -2;
        assertThat(producer.init(1_000)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(producer.describe().transactionState()).isEqualTo("Empty");
        assertThat(producer.describe().producerEpoch()).isZero();
        assertThat(producer.copy("absent").describe().errorCode())
                .isEqualTo(Errors.TRANSACTIONAL_ID_NOT_FOUND.code());
        commit(producer("x".repeat(Short.MAX_VALUE), 2).started(), "of the longest id");
    }

    @Test
    void aProducerThatResumesDuringATransactionStartsEmpty() {
        RawProducer producer = producer(id, 1).started();
        producer.write(topic, 0, "aborted");
        TestCluster.until(() -> producer.init(60_000) == Errors.NONE);
        assertThat(producer.describe().transactionState()).isEqualTo("Empty");
        commit(producer, "kept");
        assertThat(read(1)).containsExactly("kept");
    }

    @Test
    void aTimeoutAborts() {
        RawProducer producer = producer(id, 1).started();
        producer.init(1);
        producer.add(topic, 0);
        TestCluster.until(() -> producer.describe().transactionState().equals("CompleteAbort"));
        assertThat(producer.end(true)).isEqualTo(Errors.PRODUCER_FENCED);
        commit(producer.started(), "again");
    }

    @Test
    void aDeletedTopicDoesNotBlockTheCommit() {
        String gone = node.newTopic(1);
        RawProducer producer = producer(id, 2).started();
        producer.write(gone, 0, "lost");
        node.hadron().admin().delete(List.of(new ObjectRef("Stream", "default", gone)), true);
        commit(producer, "kept");
        commit(producer, "next");
        assertThat(read(2)).containsExactly("kept", "next");
    }

    @Test
    void aProducerThatThePartitionHasForgottenAbortsAndGoesOn() {
        RawProducer producer = producer(id, 1).started();
        commit(producer, "old");
        node.hadron().admin().delete(List.of(new ObjectRef("Stream", "default", topic)), true);
        node.apply("{kind: Stream, metadata: {name: " + topic + "}, spec: {partitions: 1}}");
        producer.add(topic, 0);
        assertThat(producer.produce(topic, 0, "refused")).isEqualTo(Errors.UNKNOWN_PRODUCER_ID);
        assertThat(producer.end(false)).isEqualTo(Errors.NONE);
        commit(producer.started(), "new");
        assertThat(read(1)).containsExactly("new");
    }

    @Test
    void anOperatorListsAndAborts() {
        var admin = node.hadron().admin();
        RawProducer producer = producer(id + "\n", 2).started();
        producer.write(topic, 0, "stuck");
        String name = TransactionIds.text(producer.producerId);
        assertThat(admin.transactions().transactions()).map(TransactionInfo::id).contains(name);
        assertThat(admin.transaction(name).client()).isEqualTo("kafka:" + id + "?");
        assertThat(admin.transaction(name).participants())
                .containsExactly("default/" + topic + "/0");
        TestCluster.until(() -> admin.transaction(name).records() == 1);
        assertThat(admin.trim(topic, 0, Long.MAX_VALUE)).as("the low mark").isLessThanOrEqualTo(1);
        assertThat(admin.abortTransaction(name).state())
                .isEqualTo(TransactionInfo.Phase.ROLLED_BACK);
        assertThat(producer.end(true)).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(producer.end(false)).isEqualTo(Errors.NONE);
        commit(producer, "next");
        assertThatThrownBy(() -> admin.abortTransaction(name)).hasMessageContaining("is committed");
        assertThat(read(1)).containsExactly("next");
    }

    @Test
    void kafkasToolsSeeTransactionsAndProducers() throws Exception {
        RawProducer producer = producer(id, 2).started();
        producer.write(topic, 0, "open");
        TopicPartition partition = new TopicPartition(topic, 0);
        var described = node.admin().describeTransactions(List.of(id)).description(id).get();
        assertThat(described.state()).hasToString("Ongoing");
        assertThat(described.topicPartitions()).containsExactly(partition);
        var active =
                node.admin()
                        .describeProducers(List.of(partition))
                        .partitionResult(partition)
                        .get()
                        .activeProducers()
                        .getFirst();
        assertThat(active.producerId()).isEqualTo(producer.producerId);
        assertThat(active.currentTransactionStartOffset()).hasValue(1);

        var own =
                new ListTransactionsRequestData().setTransactionalIdPattern(id + "|[a-f]{8}-x{12}");
        assertThat(producer.list(own.duplicate().setStateFilters(List.of("Ongoing"))))
                .containsExactly(id);
        assertThat(producer.list(own.duplicate().setStateFilters(List.of("Empty", "?")))).isEmpty();
        assertThat(producer.list(own.duplicate().setProducerIdFilters(List.of(1L)))).isEmpty();
        assertThat(producer.list(own.duplicate().setDurationFilter(3_600_000))).isEmpty();
        for (String bad : List.of("(", "((a{1000}){1000}){1000}")) {
            assertThatThrownBy(() -> producer.list(own.setTransactionalIdPattern(bad)))
                    .isInstanceOf(InvalidRegularExpression.class);
        }
        node.admin().fenceProducers(List.of(id)).all().get();
        assertThat(producer.end(true)).isEqualTo(Errors.PRODUCER_FENCED);
    }
}
