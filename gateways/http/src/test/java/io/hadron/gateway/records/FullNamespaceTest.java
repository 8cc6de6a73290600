package io.hadron.gateway.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.internal.ClientTools;
import io.hadron.gateway.TestNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A request that waits for room outlasts the time limit of these tests. */
@Tag("slow")
@Timeout(110)
class FullNamespaceTest {
    private final TestStream stream = TestStream.of("");
    private final TestNode node = stream.node();
    private final String lab = stream.namespace();

    @BeforeEach
    void fill() {
        node.apply(
                lab,
                """
                {kind: Stream, metadata: {name: dead}}
                ---
                {kind: Group, metadata: {name: g}, spec: {stream: s, deadLetter: dead}}
                ---
                {kind: Schedule, metadata: {name: t}, spec: {cron: "0 0 29 2 *", stream: s}}
                ---
                {kind: Pipeline, metadata: {name: p}, spec: {input: s, stages: [{name: a}]}}
                """);
        node.http()
                .post(
                        "/streams/"
                                + lab
                                + "/dead/records?header=hadron-dl-group=g&header=hadron-dl-stream="
                                + stream.name(),
                        new byte[1])
                .ok();
        limit("0B");
    }

    @Test
    void everyRouteThatPublishesNamesTheQuotaAtOnce() {
        for (String route :
                List.of(
                        stream.path("timeout=2m"),
                        stream.path("timeout=2m&atomic=true"),
                        "/pipelines/" + lab + "/p/run?timeout=2m",
                        "/schedules/" + lab + "/t/trigger?timeout=2m")) {
            assertThat(node.http().post(route).error(503).toString())
                    .as(route)
                    .contains("DEFINITE", "raise spec.quota.disk");
        }
        String redrive = "/dlq/" + lab + "/g/redrive";
        assertThat(node.http().post(redrive).json().toString()).contains("disk quota");
        assertThat(
                        stream.lines("timeout=2m", "{\"value\":1}\n".repeat(100_000))
                                .error(503)
                                .toString())
                .contains("DEFINITE");

        limit("1GiB");
        stream.post("timeout=2m", "room").ok();
        assertThat(stream.all("from=first")).containsExactly("room");
        assertThat(node.http().post(redrive).ok().path("redriven").asInt()).isOne();
    }

    @Test
    void aTriggerKeepsTheTimeLimitOfItsCaller() {
        var admin = ClientTools.of(node.client().admin()).within(Duration.ofSeconds(2));
        assertThatThrownBy(() -> admin.schedules().trigger(lab + "/t"))
                .hasMessageContaining("2000 ms");
    }

    private void limit(String size) {
        node.apply(
                "default",
                "{kind: Namespace, metadata: {name: "
                        + lab
                        + "}, spec: {quota: {disk: "
                        + size
                        + "}}}");
    }
}
