package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The groups of a stream that gets more partitions. */
class AddedPartitionsTest extends LocalTest {
    private List<String> consume(String group) {
        List<String> values = new CopyOnWriteArrayList<>();
        var _ =
                hadron.subscription("in")
                        .group(group)
                        .handle(message -> {
                            values.add(message.valueText());
                            return Outcome.ack();
                        });
        return values;
    }

    @Test
    void aPauseAlsoHoldsOnTheNewPartitions() {
        hadron.applyYaml(
                """
                {kind: Group, metadata: {name: paused}, spec: {stream: in}}
                ---
                {kind: Group, metadata: {name: running}, spec: {stream: in}}
                """);
        var _ = hadron.admin().pause("paused");

        hadron.applyYaml("{kind: Stream, metadata: {name: in}, spec: {partitions: 2}}");
        hadron.advance(Duration.ofSeconds(1));
        List<String> paused = consume("paused");
        List<String> running = consume("running");
        hadron.publish("in", Event.record(null, "v").partition(1));

        await().atMost(Duration.ofSeconds(30)).until(() -> running.contains("v"));
        hadron.settle();
        assertThat(hadron.admin().group("paused").isComplete()).isTrue();
        assertThat(hadron.admin().group("paused").paused()).isTrue();
        assertThat(paused).isEmpty();

        var _ = hadron.admin().resume("paused");
        await().atMost(Duration.ofSeconds(30)).until(() -> paused.contains("v"));
    }
}
