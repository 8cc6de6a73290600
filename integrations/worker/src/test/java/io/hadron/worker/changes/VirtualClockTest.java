package io.hadron.worker.changes;

import static io.hadron.worker.TestCluster.await;

import io.hadron.client.Event;
import io.hadron.testkit.LocalHadron;
import io.hadron.worker.TestCluster;
import io.hadron.worker.Worker;
import io.hadron.worker.WorkerOptions;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class VirtualClockTest {
    @Test
    void aPollingSourceNeedsNoAdvanceAndHoldsUpNone() {
        var options = new WorkerOptions("default", "w").timing(TestCluster.FAST).memoryUse(() -> 0);
        try (LocalHadron hadron = LocalHadron.start()) {
            hadron.applyYaml(
                    """
                    {kind: Stream, metadata: {name: raw}}
                    ---
                    {kind: Stream, metadata: {name: out}}
                    ---
                    {kind: Connector, metadata: {name: news}, spec: {source: changes, output: out, config: {stream: raw, id: sku, revision: rev}}}
                    """);
            try (Worker _ = Worker.start(hadron, options)) {
                hadron.publish("raw", Event.record("k", "{\"sku\":1,\"rev\":1}"));
                await("the first copy", () -> hadron.outputs("out").size() == 1);

                hadron.advance(Duration.ofDays(30));

                hadron.publish("raw", Event.record("k", "{\"sku\":1,\"rev\":2}"));
                await("the second copy", () -> hadron.outputs("out").size() == 2);
            }
        }
    }
}
