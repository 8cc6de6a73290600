package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client reports the messages of a polled batch as ranges. */
@Tag("slow")
class PolledBatchTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir private Path data;

    @Test
    void onlyThePolledMessagesCountAsAttempts() {
        try (InProcessNode node = new InProcessNode(data);
                HadronClient client = HadronClient.connect(node.url())) {
            Streams.apply(
                    client,
                    """
                    {kind: Stream, metadata: {name: one}, spec: {partitions: 1}}
                    ---
                    {kind: Group, metadata: {name: all}, spec: {stream: one, backoff: {from: 1ms, to: 1ms}}}
                    """);
            Streams.publish(client, "one", 7, i -> Event.record("k", "v" + i));
            assertThat(attempts(client, 4)).containsExactly(1, 1, 1, 1);
            assertThat(attempts(client, 7)).containsExactlyInAnyOrder(2, 2, 2, 2, 1, 1, 1);
        }
    }

    /** Polls messages, and leaves the group without settling them. */
    private static List<Integer> attempts(HadronClient client, int count) {
        List<Integer> attempts = new ArrayList<>();
        try (Consumer consumer = client.subscription("one").group("all").maxInFlight(100).open()) {
            while (attempts.size() < count) {
                List<Delivery> polled =
                        consumer.pollBatch(count - attempts.size(), SOON).deliveries();
                assertThat(polled).isNotEmpty();
                polled.forEach(delivery -> attempts.add(delivery.attempt()));
            }
        }
        return attempts;
    }
}
