package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.server.fixture.InProcessCluster;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PassedBatchesTest {
    private static final int RECORDS = 128;
    private static final int RECORD_BYTES = 250_000;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String USED = "hadron_memory_buffers_bytes{state=\"used\"}";
    private static final String STREAM =
            "kind: Stream\nmetadata: {name: wide}\nspec: {partitions: 1, replicas: 3}\n";

    @Test
    void leaderAndFollowersFreeTheirMemoryAndTheRecordsStayReadable() {
        try (InProcessCluster cluster = new InProcessCluster(3, "shards.count=2");
                HadronClient client = HadronClient.connect(cluster.url())) {
            client.admin().apply(ChangeSet.of("wide.yaml", STREAM));
            try (Publisher publisher = client.publisher("wide")) {
                for (int i = 0; i < RECORDS; i++) {
                    publisher.publish(Event.record(null, value(i)));
                }
            }

            cluster.onEachNode(node ->
                    await().atMost(PATIENCE)
                            .pollInterval(Duration.ofMillis(500))
                            .until(
                                    () -> used(cluster, node),
                                    bytes -> bytes < RECORDS * RECORD_BYTES / 2.0));

            try (Reader reader = client.reader("wide").from(StartAt.first()).open()) {
                for (int i = 0; i < RECORDS; i++) {
                    assertThat(reader.poll(PATIENCE).value()).isEqualTo(value(i));
                }
            }
        }
    }

    private static byte[] value(int record) {
        byte[] value = new byte[RECORD_BYTES];
        new Random(record).nextBytes(value);
        return value;
    }

    private static double used(InProcessCluster cluster, int node) {
        return cluster.metrics(node)
                .lines()
                .filter(line -> line.startsWith(USED))
                .mapToDouble(line -> Double.parseDouble(line.substring(USED.length())))
                .findFirst()
                .orElseThrow();
    }
}
