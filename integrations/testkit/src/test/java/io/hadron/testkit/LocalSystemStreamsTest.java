package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LocalSystemStreamsTest extends LocalTest {
    @Test
    void theyShowThePastAndFollowTheBroker() {
        publish("k", "v");
        assertThat(values("_hadron/events").toString()).contains("Stream/default/in");
        assertThat(values("_hadron/metrics"))
                .singleElement()
                .asString()
                .contains("Stream/default/in", "\"recordsIn\":1,");

        hadron.applyYaml("{kind: Namespace, metadata: {name: later}}");
        hadron.advance(Duration.ofSeconds(10));
        assertThat(values("_hadron/events").getLast()).contains("Namespace/later");
        assertThat(values("_hadron/audit").toString()).contains("Namespace/later");
        assertThat(values("_hadron/metrics")).hasSize(2);
    }
}
