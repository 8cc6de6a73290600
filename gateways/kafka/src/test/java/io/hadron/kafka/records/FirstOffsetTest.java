package io.hadron.kafka.records;

import static io.hadron.kafka.records.Batches.batchOf;
import static io.hadron.kafka.records.RawTopic.EARLIEST;
import static io.hadron.kafka.records.RawTopic.LATEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.TestCluster;
import org.junit.jupiter.api.Test;

class FirstOffsetTest {
    /** Spark and Sarama take an earliest offset above their position for a loss of records. */
    @Test
    void theEarliestOffsetStaysAtZeroAndTimeZeroFindsTheFirstRecord() {
        try (RawTopic topic = RawTopic.create(TestCluster.single(), "")) {
            assertThat(topic.list(EARLIEST).offset()).isZero();
            assertThat(topic.list(LATEST).offset()).isZero();

            topic.append(0, batchOf("a", "b", "c"));

            assertThat(topic.list(EARLIEST).offset()).isZero();
            assertThat(topic.list(LATEST).offset() - topic.list(0).offset()).isEqualTo(3);
        }
    }
}
