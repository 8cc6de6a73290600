package io.hadron.kafka.records;

import static io.hadron.kafka.records.Batches.batchOf;
import static io.hadron.kafka.records.Batches.batches;
import static io.hadron.kafka.records.Batches.stamped;
import static io.hadron.kafka.records.RawTopic.EARLIEST;
import static io.hadron.kafka.records.RawTopic.LATEST;
import static io.hadron.kafka.records.RawTopic.assertError;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.TestCluster;
import java.util.List;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OffsetsTest {
    private final TestCluster cluster = TestCluster.single();
    private final RawTopic topic = RawTopic.create(cluster, "");

    @AfterEach
    void close() {
        topic.close();
    }

    private List<Long> found(long timestamp) {
        ListOffsetsPartitionResponse answer = topic.list(timestamp);
        assertError(answer.errorCode(), Errors.NONE);
        return List.of(answer.offset(), answer.timestamp());
    }

    @Test
    void aTimeFindsTheFirstRecordThatIsYoungEnough() {
        assertThat(found(0)).containsExactly(-1L, -1L);
        assertThat(found(ListOffsetsRequest.MAX_TIMESTAMP)).containsExactly(-1L, -1L);
        topic.append(0, stamped(100, 300, 200));
        topic.append(0, stamped(250, 900, 900));
        topic.append(0, stamped(400));

        assertThat(found(0)).containsExactly(1L, 100L);
        assertThat(found(200)).containsExactly(2L, 300L);
        assertThat(found(301)).containsExactly(5L, 900L);
        assertThat(found(901)).containsExactly(-1L, -1L);
        assertThat(found(ListOffsetsRequest.MAX_TIMESTAMP)).containsExactly(5L, 900L);
        assertThat(found(EARLIEST)).containsExactly(0L, -1L);
        assertThat(found(LATEST)).containsExactly(8L, -1L);
        assertError(topic.list(-4).errorCode(), Errors.UNSUPPORTED_VERSION);
        for (int version = 1; version <= 7; version++) {
            ListOffsetsResponseData answer = topic.client().call(topic.listing(301), version);
            assertThat(answer.topics().getFirst().partitions().getFirst().offset()).isEqualTo(5);
        }
    }

    @Test
    void aDeletionOfWholeBatchesTakesNoOffset() {
        topic.append(0, batchOf("a", "b"));
        topic.append(0, batchOf("c", "d"));

        assertError(topic.deleteBefore(6).errorCode(), Errors.OFFSET_OUT_OF_RANGE);
        assertError(topic.deleteBefore(-2).errorCode(), Errors.OFFSET_OUT_OF_RANGE);
        assertThat(topic.deleteBefore(3).lowWatermark()).isEqualTo(3);
        assertThat(topic.deleteBefore(1).lowWatermark()).isEqualTo(3);
        assertError(topic.fetch(2).errorCode(), Errors.OFFSET_OUT_OF_RANGE);
        assertThat(topic.list(EARLIEST).offset()).isEqualTo(3);
        assertThat(topic.deleteBefore(-1).lowWatermark()).isEqualTo(5);
        assertThat(batches(topic.fetch(5))).isEmpty();
        try (RawTopic compacted = RawTopic.create(cluster, "retention: {compact: true}")) {
            assertError(compacted.deleteBefore(0).errorCode(), Errors.POLICY_VIOLATION);
        }
    }

    @Test
    void aDeletionMayEndInsideABatch() {
        topic.append(0, stamped(900, 200, 300));

        assertThat(topic.deleteBefore(2).lowWatermark()).isEqualTo(2);
        assertThat(topic.deleteBefore(2).lowWatermark()).isEqualTo(2);
        assertError(topic.fetch(1).errorCode(), Errors.OFFSET_OUT_OF_RANGE);
        assertThat(Batches.next(topic.fetch(2))).isEqualTo(topic.list(LATEST).offset());
        assertThat(found(EARLIEST)).containsExactly(2L, -1L);
        assertThat(found(0)).containsExactly(2L, 200L);
        assertThat(found(ListOffsetsRequest.MAX_TIMESTAMP)).containsExactly(3L, 300L);
        assertThat(topic.produce(batchOf("a")).logStartOffset()).isEqualTo(2);
        assertThat(topic.deleteBefore(-1).lowWatermark()).isEqualTo(6);
        assertThat(topic.list(LATEST).offset()).isEqualTo(6);
    }

    @Test
    void aMissingTopicIsUnknown() {
        RawTopic missing = new RawTopic(topic.client(), "never-created");
        assertThat(
                        List.of(
                                missing.list(LATEST).errorCode(),
                                missing.endOf(1).errorCode(),
                                missing.deleteBefore(0).errorCode()))
                .containsOnly(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
    }
}
