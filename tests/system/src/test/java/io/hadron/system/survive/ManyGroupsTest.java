package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.fixtures.node.RealNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each consumer group needs heap on every partition of its stream. */
@Timeout(300)
@Tag("slow")
class ManyGroupsTest {
    @TempDir private Path data;

    private static String groups(int count) {
        var text = new StringBuilder("{kind: Stream, metadata: {name: s}, spec: {partitions: 50}}");
        for (int i = 0; i < count; i++) {
            text.append(
                    "\n---\n{kind: Group, metadata: {name: g%d}, spec: {stream: s}}".formatted(i));
        }
        return text.toString();
    }

    @Test
    void groupsThatFitAreServedAndMoreAreRefused() throws Exception {
        try (RealNode node = new RealNode(data).jvm("-Xmx96m").start();
                HadronClient client = HadronClient.connect(node.url())) {
            Streams.apply(client, groups(1));
            assertThatThrownBy(() -> Streams.apply(client, groups(1_000)))
                    .hasMessageContaining("has a heap of 96 MiB");
            Streams.apply(client, groups(600));
            Streams.publish(client, "s", 1, i -> Event.record("k", "v"));
            try (Consumer last = client.subscription("s").group("g599").open()) {
                assertThat(last.poll(Duration.ofSeconds(60))).isNotNull();
            }
            assertThat(node.stop()).isZero();
        }
    }
}
