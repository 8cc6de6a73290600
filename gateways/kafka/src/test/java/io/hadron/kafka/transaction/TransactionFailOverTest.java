package io.hadron.kafka.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TransactionFailOverTest {
    private final TestCluster cluster = TestCluster.three();
    private final List<Integer> up = new ArrayList<>(List.of(1, 2, 3));
    private int turn;

    private RawProducer producer(String id, int version) {
        return new RawProducer(() -> cluster.raw(up.get(turn++ % up.size())), id, version)
                .started();
    }

    /** Flink's restore: only the id and the epoch are left of the producer. */
    @Test
    void anotherProcessCommitsAfterTheControllersNodeIsGone() {
        String topic = cluster.newTopic(3);
        // These endings have the same hash, and so the same controller.
        String id = TestCluster.unique("sink");
        List<RawProducer> writers = List.of(producer(id + "AaAa", 1), producer(id + "AaBB", 2));
        List<RawProducer> empty = List.of(producer(id + "BBAa", 1), producer(id + "BBBB", 2));
        List<String> expected = new ArrayList<>();
        for (RawProducer writer : writers) {
            write(writer, topic, "aborted");
            assertThat(writer.end(false)).isEqualTo(Errors.NONE);
            expected.addAll(write(writer, topic, writer.id));
        }

        int gone = writers.getFirst().coordinator();
        up.removeIf(node -> node == gone);
        cluster.stop(gone);
        try {
            for (RawProducer lost : Stream.concat(writers.stream(), empty.stream()).toList()) {
                assertThat(lost.copy(lost.id).end(true)).isEqualTo(Errors.NONE);
                assertThat(lost.copy(lost.id).end(true))
                        .as("a second restore")
                        .isEqualTo(Errors.NONE);
                assertThat(lost.copy(lost.id).end(false)).isEqualTo(Errors.INVALID_TXN_STATE);
            }
            assertThat(RawProducer.read(cluster.hadron(), topic, expected.size()))
                    .containsExactlyInAnyOrderElementsOf(expected);
        } finally {
            cluster.restart(gone);
        }
    }

    private static List<String> write(RawProducer producer, String topic, String text) {
        List<String> values = List.of(text + 0, text + 1, text + 2);
        for (int partition = 0; partition < values.size(); partition++) {
            producer.write(topic, partition, values.get(partition));
        }
        return values;
    }
}
