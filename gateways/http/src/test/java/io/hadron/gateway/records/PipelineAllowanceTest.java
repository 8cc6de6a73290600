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

    private final TestStream stream = TestStream.of("partitions: 1");
    private final TestNode node = stream.node();
    private final String lab = stream.namespace();

    private final String route = "/pipelines/" + lab + "/p";

    /** Lets a pipeline whose instances sleep read more than its allowance of 64 MiB. */
    private void start(String sleep) {
        for (int i = 0; i < EVENTS; i++) {
            stream.post("timeout=1m", "application/octet-stream", new byte[1_000_000]).ok();
        }
        limit("1MiB");
        node.apply(
                lab,
                """
                kind: Pipeline
                metadata: {name: p}
                spec: {input: s, start: first, stages: [{name: a, await: {timeout: %s}}]}
                """
                        .formatted(sleep));
    }

    @Test
    void theOldestEndedInstancesMakeRoomForNewOnes() {
        start("1s");

        Patience.await().until(() -> statusOfInstance(EVENTS - 1) == 200);
        Patience.await().until(() -> node.http().get(route).ok().path("open").asInt() == 0);
        Patience.await().until(() -> statusOfInstance(0) == 404);
        assertThat(statusOfInstance(EVENTS / 2)).isEqualTo(200);
    }

    private int statusOfInstance(int offset) {
        return node.http().get(route + "/instances/0/" + offset).status();
    }

    @Test
    void largeEventsWaitInTheirStreamUntilTheQuotaIsRaised() {
        start("1h");

        var held =
                Patience.await()
                        .until(
                                () -> node.http().get(route).ok(),
                                status ->
                                        status.path("problems").toString().contains("disk quota"));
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
