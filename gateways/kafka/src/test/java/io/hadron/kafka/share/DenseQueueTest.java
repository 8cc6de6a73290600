package io.hadron.kafka.share;

import static io.hadron.kafka.fixture.TestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.kafka.fixture.TestCluster;
import java.util.List;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DenseQueueTest {
    private final TestCluster cluster = TestCluster.single();
    private final SharedQueue queue =
            new SharedQueue(cluster, TestCluster.unique("dense"), TestCluster.unique("share"));

    @BeforeEach
    void create() {
        cluster.apply("Stream", queue.topic(), "offsets: dense");
        queue.withGroup("");
    }

    @Test
    void aMemberReleasesAndAcceptsOffsetZero() {
        queue.publish("a");
        try (var member = queue.member()) {
            assertThat(SharedQueue.settle(member, AcknowledgeType.RELEASE)).containsExactly("a#1");
            assertThat(SharedQueue.settle(member, AcknowledgeType.ACCEPT)).containsExactly("a#2");
        }
        until(() -> queue.lag() == 0);
    }

    @Test
    void aMemberGetsNoDeletedRecordOfABatch() {
        cluster.hadron()
                .inTransaction(tx ->
                        List.of("gone", "kept")
                                .forEach(key -> tx.publish(queue.topic(), Event.record(key, key))));
        until(() -> cluster.hadron().admin().trim(queue.topic(), 0, 1) == 1);
        try (var member = queue.member()) {
            assertThat(SharedQueue.settle(member, AcknowledgeType.ACCEPT))
                    .containsExactly("kept#1");
        }
    }
}
