package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.admin.AuditEntry;
import io.hadron.fixtures.node.RealNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes of three are lost for ever, and with them the majority of everything. */
@Timeout(240)
@Tag("slow")
@Tag("campaign")
class LastNodeTest {
    private static final int PARTITIONS = 3;
    private static final int RECORDS = 300;

    @TempDir private Path folder;

    private static void publish(HadronClient client) {
        Streams.publish(
                client,
                "live",
                RECORDS,
                i -> Event.record(null, "value-" + i).partition(i % PARTITIONS));
    }

    private static void holds(HadronClient client, int records) {
        assertThat(Streams.everything(client, "live"))
                .extracting(Message::valueText)
                .hasSize(records);
    }

    /** Runs the command on a node's directory, with its configuration. */
    private static String recover(RealNode node, int exitCode, String... more)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("recover", "--data", node.data().toString()));
        words.addAll(List.of(more));
        RealNode command = new RealNode(node.data()).command(words.toArray(String[]::new));
        for (String setting :
                List.of(
                        "HADRON_NODE_ID",
                        "HADRON_CLUSTER_SECRET",
                        "HADRON_CONTROLLER_PORT",
                        "HADRON_PEER_PORT")) {
            command.set(setting, node.setting(setting));
        }
        assertThat(command.startExpectingExit()).as(command.log()).isEqualTo(exitCode);
        return command.log();
    }

    @Test
    void theOneThatIsLeftBringsItsDataBackAndGrowsAgain() throws Exception {
        try (RealCluster cluster = RealCluster.start(folder, 3)) {
            RealNode left = cluster.node(3);
            try (HadronClient client = cluster.connect()) {
                Streams.apply(
                        client,
                        """
                        kind: Stream
                        metadata: {name: live}
                        spec: {partitions: %d, replicas: 3}
                        """
                                .formatted(PARTITIONS));
                cluster.awaitWell();
                publish(client);
                cluster.awaitWell();
            }
            assertThat(recover(left, 1)).contains("is in use by process", "Stop the node first");
            assertThat(left.stop()).isZero();
            assertThat(recover(left, 1))
                    .contains("there is nothing to recover", "Start this node as usual");
            cluster.node(1).kill();
            cluster.node(2).kill();
            assertThat(recover(left, 1))
                    .contains("--give-up 1,2", "Nothing was done", "Revoked tokens");
            assertThat(recover(left, 1, "--give-up", "1")).contains("are node 1,2, not 1");
            assertThat(recover(left, 0, "--give-up", "1,2", "--reason", "fire")).contains("Done.");

            left.start();
            try (HadronClient client = HadronClient.connect("hadron://127.0.0.1:" + left.port())) {
                for (int i = 0; i < PARTITIONS; i++) {
                    client.admin().recover("live", i, "3", true, "fire");
                }
                holds(client, RECORDS);
                publish(client);
                assertThat(client.admin().audit(10))
                        .hasSize(1 + PARTITIONS)
                        .extracting(AuditEntry::reason)
                        .containsOnly("fire");
                cluster.add().start();
                cluster.add().start();
                RealCluster.await(
                        client,
                        "three voters and three copies",
                        status ->
                                status.controllerVoters().size() == 3
                                        && status.groups().underReplicated() == 0
                                        && status.groups().leaderless() == 0
                                        && status.nodes().stream()
                                                .allMatch(node ->
                                                        node.replicas() == PARTITIONS
                                                                && node.learners() == 0
                                                                && node.onlyCopies() == 0));
            }
            left.kill();
            try (HadronClient client = cluster.connect()) {
                holds(client, 2 * RECORDS);
            }
        }
    }
}
