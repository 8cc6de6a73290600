package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.fixtures.node.RealNode;
import io.hadron.fixtures.node.RealNodes;
import io.hadron.launch.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;

/**
 * Three node processes with the Kafka listener, of which at most one is dead. Their ids are 1 to 3.
 */
final class Cluster implements AutoCloseable {
    private static final int NODES = 3;

    private final Path data = Files.createTempDirectory("hadron-kafka-clients");
    private final Path logs;
    private final RealNodes nodes = new RealNodes(data);
    private final Set<RealNode> running = new HashSet<>();

    /** Prepares the nodes; {@link #heal} starts them. */
    Cluster(String name) throws IOException {
        logs = Scene.emptyFolder(name);
        for (int id = 1; id <= NODES; id++) {
            RealNode node =
                    nodes.add()
                            .jvm("-Xmx512m")
                            .withKafka()
                            .set("HADRON_KAFKA_AUTO_CREATE", "false")
                            .logTo(logs.resolve("node-" + id + ".log"));
            List<String> words =
                    new ArrayList<>(
                            List.of(
                                    "dev",
                                    "--data",
                                    node.data().toString(),
                                    "--port",
                                    Integer.toString(node.port()),
                                    "--http-port",
                                    "0",
                                    "--kafka-port",
                                    node.setting("HADRON_KAFKA_PORT"),
                                    "--end-with-input"));
            if (id > 1) { // Each node waits for the id of the one before, so that ids match names.
                words.addAll(List.of("--after", nodes.node(id - 1).data() + "/node.properties"));
            }
            node.command(words.toArray(String[]::new));
        }
    }

    String url() {
        return "hadron://" + nodes.addresses();
    }

    String brokers() {
        return nodes.kafkaAddresses();
    }

    /** Starts the nodes that do not run, and waits until all replicas are in sync. */
    void heal() throws IOException, InterruptedException {
        for (RealNode node : nodes.all()) {
            if (running.add(node)) {
                node.begin();
            }
        }
        for (RealNode node : nodes.all()) {
            node.awaitReady();
        }
        try (HadronClient client = connect()) {
            Awaitility.await()
                    .atMost(Scene.PATIENCE)
                    .ignoreExceptionsInstanceOf(HadronException.class)
                    .until(client.admin()::status, Cluster::isWhole);
        }
    }

    private static boolean isWhole(ClusterStatus status) {
        return status.ready()
                && status.controllerVoters().size() == NODES
                && status.groups().underReplicated() == 0
                && status.groups().leaderless() == 0;
    }

    /** Sends SIGKILL to a node. */
    void kill(int id) {
        assertThat(running).as("nodes before the kill").hasSize(NODES);
        running.remove(nodes.node(id));
        nodes.node(id).kill();
    }

    /** Fails if a node has ended by itself. The next {@link #heal} starts that node. */
    void checkRuns() {
        assertThat(running.removeIf(node -> !node.isAlive()))
                .withFailMessage("a node has ended by itself; see %s", logs)
                .isFalse();
    }

    /** Reads a stream with Hadron's own client. */
    List<Row> readNatively(String stream) {
        List<Row> rows = new ArrayList<>();
        try (HadronClient client = connect();
                Reader reader = client.reader(stream).from(StartAt.first()).open()) {
            Awaitility.await("the end of " + stream)
                    .atMost(Scene.PATIENCE)
                    .until(() -> {
                        for (Message message;
                                (message = reader.poll(Duration.ofMillis(10))) != null; ) {
                            rows.add(Row.of(stream, message));
                        }
                        return reader.caughtUp();
                    });
        }
        return rows;
    }

    private HadronClient connect() {
        return HadronClient.connect(url());
    }

    @Override
    public void close() throws IOException {
        nodes.close();
        FileTrees.delete(data);
    }
}
