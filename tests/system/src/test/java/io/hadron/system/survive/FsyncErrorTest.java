package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.fixtures.disk.DiskAssumptions;
import io.hadron.fixtures.disk.SyncFault;
import io.hadron.fixtures.node.RealNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A disk whose fsync fails for the controller: the node must not live on, and nothing is
 * acknowledged after it. The same for the data, under load, is a scenario of the harness.
 */
@Tag("slow")
class FsyncErrorTest {
    private static final int CONTROLLER_FAILED = 71;

    @TempDir private Path dir;

    private SyncFault fault;
    private RealNode node;

    @BeforeEach
    void prepare() throws Exception {
        fault = DiskAssumptions.syncFault(dir.resolve("fail-now"));
        node = new RealNode(dir.resolve("data"));
        fault.environment().forEach(node::set);
    }

    @Test
    void aFailedSyncOfTheControllersLogEndsTheNode() throws Exception {
        node.set("FAIL_SYNC_PATH", "/controller/").start();
        try (RealNode _ = node;
                HadronClient client =
                        HadronClient.builder(node.url())
                                .requestTimeout(Duration.ofSeconds(60))
                                .connect()) {
            fault.arm();
            CompletableFuture<Void> change =
                    CompletableFuture.runAsync(
                            () -> Streams.apply(client, "kind: Stream\nmetadata: {name: late}\n"));
            assertThat(node.awaitExit()).as(node.log()).isEqualTo(CONTROLLER_FAILED);
            assertThat(change.isDone()).as("acknowledged after the fault").isFalse();
            fault.disarm();
            node.start();
            change.join();
            assertThat(client.admin().get("Stream", "default", "late")).hasSize(1);
        }
    }
}
