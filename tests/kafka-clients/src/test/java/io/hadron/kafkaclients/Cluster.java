package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.launch.FileTrees;
import io.hadron.launch.Jvm;
import io.hadron.launch.LocalPorts;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;

/**
 * Three node processes with the Kafka listener, of which at most one is dead. Their ids are 1 to 3.
 */
final class Cluster implements AutoCloseable {
    private static final int NODES = 3;

    private final Path data = Files.createTempDirectory("hadron-kafka-clients");
    private final Path logs;
    private final Map<Integer, NodeCommand> commands = new TreeMap<>();
    private final Map<Integer, NodeProcess> nodes = new TreeMap<>();
    private final List<String> addresses = new ArrayList<>();
    private final List<String> brokers = new ArrayList<>();

    /** Prepares the nodes; {@link #heal} starts them. */
    Cluster(String name) throws IOException {
        logs = Scene.emptyFolder(name);
        for (int id = 1; id <= NODES; id++) {
            String node = "node-" + id;
            int port = LocalPorts.free();
            int kafkaPort = LocalPorts.free();
            NodeCommand command =
                    NodeCommand.java(Jvm.frugalFlags("-Xmx512m"), Jvm.ownClasses())
                            .dev(data.resolve(node), port, 0)
                            .arguments(
                                    "--kafka-port", Integer.toString(kafkaPort), "--end-with-input")
                            .clearSettings()
                            .set("HADRON_NODE_ID", node)
                            .set("HADRON_CLUSTER_SECRET", "a secret for tests only")
                            .set("HADRON_CONTROLLER_PORT", Integer.toString(LocalPorts.free()))
                            .set("HADRON_PEER_PORT", Integer.toString(LocalPorts.free()))
                            .set("HADRON_KAFKA_AUTO_CREATE", "false")
                            .errors(
                                    ProcessBuilder.Redirect.appendTo(
                                            logs.resolve(node + ".log").toFile()));
            if (id > 1) {
                // Each node waits for the id of the one before, so that ids match names.
                command.arguments("--after", data + "/node-" + (id - 1) + "/node.properties");
                command.set("HADRON_CLUSTER_JOIN", String.join(",", addresses));
            }
            commands.put(id, command);
            addresses.add("127.0.0.1:" + port);
            brokers.add("127.0.0.1:" + kafkaPort);
        }
    }

    String url() {
        return "hadron://" + String.join(",", addresses);
    }

    String brokers() {
        return String.join(",", brokers);
    }

    /** Starts the nodes that do not run, and waits until all replicas are in sync. */
    void heal() throws IOException, InterruptedException {
        for (int id = 1; id <= NODES; id++) {
            if (!nodes.containsKey(id)) {
                nodes.put(id, commands.get(id).start("node-" + id));
            }
        }
        for (NodeProcess node : nodes.values()) {
            node.awaitReady(Scene.PATIENCE);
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
        assertThat(nodes).as("nodes before the kill").hasSize(NODES);
        nodes.remove(id).kill();
    }

    /** Fails if a node has ended by itself. The next {@link #heal} starts that node. */
    void checkRuns() {
        assertThat(nodes.values().removeIf(node -> !node.isAlive()))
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
        nodes.values().forEach(NodeProcess::kill);
        FileTrees.delete(data);
    }
}
