package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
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

    @Test
    void neitherALongRoleNorALargeApplyHidesAGrant() {
        String patterns = IntStream.range(0, 999).mapToObj(i -> "stream-" + i).toList().toString();
        StringBuilder documents =
                new StringBuilder(
                        "{kind: Role, metadata: {name: big}, spec: {cluster: admin, allow: [{namespace: a, view: %s}]}}"
                                .formatted(patterns));
        IntStream.range(0, 200)
                .forEach(i ->
                        documents.append("\n---\n{kind: Namespace, metadata: {name: n" + i + "}}"));
        hadron.applyYaml(documents.toString());

        assertThat(values("_hadron/audit").toString())
                .contains("stream-998", "spec.cluster: admin", "Namespace/n199");
    }
}
