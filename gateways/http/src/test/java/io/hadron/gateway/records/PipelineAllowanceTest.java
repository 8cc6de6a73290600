package io.hadron.gateway.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.time.Patience;
import io.hadron.gateway.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pipeline copies its events, so few instances can take much disk space. */
@Tag("slow")
class PipelineAllowanceTest {
    private static final int EVENTS = 90;

    private final TestStream stream = TestStream.of("");
    private final TestNode node = stream.node();
    private final String lab = stream.namespace();

    @Test
    void largeEventsWaitInTheirStreamUntilTheQuotaIsRaised() {
        for (int i = 0; i < EVENTS; i++) {
            stream.post("timeout=1m", "application/octet-stream", new byte[1_000_000]).ok();
        }
        limit("1MiB");
        node.apply(
                lab,
                """
                kind: Pipeline
                metadata: {name: p}
                spec: {input: s, start: first, stages: [{name: a, await: {timeout: 1h}}]}
                """);
        String route = "/pipelines/" + lab + "/p";

        var held =
                Patience.await()
                        .until(
                                () -> node.http().get(route).ok(),
                                status -> status.path("problems").toString().contains("disk quota"));
        assertThat(held.path("open").asInt()).isBetween(60, 80);

        limit("1GiB");
        Patience.await().until(() -> node.http().get(route).ok().path("open").asInt() == EVENTS);
    }

    private void limit(String size) {
        node.apply(
                "default",
                "{kind: Namespace, metadata: {name: %s}, spec: {quota: {disk: %s}}}"
                        .formatted(lab, size));
    }
}
