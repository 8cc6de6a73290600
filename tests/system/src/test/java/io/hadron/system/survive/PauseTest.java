package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.fixtures.node.RealNode;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Processes stand still for long: Ctrl-Z, a paused container, a snapshot of the machine. */
@Timeout(400)
@Tag("slow")
@Tag("campaign")
class PauseTest {
    /** Longer than {@code shards.hangTimeout}, and than any patience inside of a node. */
    private static final long PAUSE_SECONDS = 35;

    @TempDir private Path folder;

    private static void publish(HadronClient client) {
        Streams.publish(client, "live", 20, i -> Event.record("key-" + i, "value-" + i));
    }

    private static void create(HadronClient client, int replicas) {
        Streams.apply(
                client,
                """
                kind: Stream
                metadata: {name: live}
                spec: {partitions: 3, replicas: %d}
                """
                        .formatted(replicas));
        publish(client);
    }

    @Test
    void theyGoOnWhereTheyWere() throws Exception {
        try (RealCluster cluster = RealCluster.start(folder.resolve("three"), 3);
                RealNode alone = new RealNode(folder.resolve("one")).start()) {
            try (HadronClient client = cluster.connect();
                    HadronClient other = HadronClient.connect(alone.url())) {
                create(client, 3);
                create(other, 1);
                cluster.awaitWell();
                RealNode leader = cluster.node(RealCluster.leader(client, "live", 0));
                leader.signal("STOP");
                alone.signal("STOP");
                TimeUnit.SECONDS.sleep(PAUSE_SECONDS);
                publish(client); // the others lead
                leader.signal("CONT");
                alone.signal("CONT");
                cluster.awaitWell();
                publish(client);
                publish(other);
                assertThat(Streams.everything(client, "live")).hasSize(60);
                assertThat(Streams.everything(other, "live")).hasSize(40);
                assertThat(leader.isAlive()).as(leader.log()).isTrue();
            }
            assertThat(alone.stop()).as(alone.log()).isZero();
        }
    }
}
