package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.fixtures.node.RealNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that are told to stop while they start. */
@Timeout(300)
@Tag("slow")
@Tag("campaign")
class StartStopTest {
    @TempDir private Path folder;

    /** Begins to start, and stops when it has come so far. */
    private static void stopAt(RealNode node, String said) throws Exception {
        node.begin();
        await(said).atMost(Duration.ofSeconds(90)).until(() -> node.log().contains(said));
        assertThat(node.stop()).as(node.log()).isZero();
    }

    @Test
    void aStopAtAnyMomentIsClean() throws Exception {
        try (RealNode node = new RealNode(folder.resolve("node"))) {
            for (String moment :
                    new String[] {"begins a cluster", "store opened", "listening on", "session"}) {
                stopAt(node, moment);
            }
            node.start();
            try (HadronClient client = HadronClient.connect(node.url())) {
                Streams.apply(client, "{kind: Stream, metadata: {name: live}}");
                Streams.publish(client, "live", 10, i -> Event.record("k", "v-" + i));
            }
            assertThat(node.stop()).isZero();
            stopAt(node, "store opened");
            stopAt(node, "listening on");
            node.start();
            try (HadronClient client = HadronClient.connect(node.url())) {
                assertThat(Streams.everything(client, "live")).hasSize(10);
            }
        }
    }

    @Test
    void aNodeThatWaitsForOthersStopsAtOnce() throws Exception {
        try (RealCluster cluster = new RealCluster(folder)) {
            cluster.add(); // never starts
            RealNode second = cluster.add();
            stopAt(second, "to be admitted to the cluster");
            cluster.node(1).start();
            second.start();
            cluster.add().start();
            cluster.awaitVoters(3);
            for (int i = 1; i <= 3; i++) {
                cluster.node(i).kill();
            }
            stopAt(second, "for a majority of the cluster controller's voters");
        }
    }
}
