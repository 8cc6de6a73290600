package io.hadron.cli.demo;

import io.hadron.launch.FileTrees;
import io.hadron.launch.Jvm;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import io.hadron.launch.ReadyLine;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node, or a cluster of several nodes, in its own process. A single node can be killed and
 * restarted; in a cluster, single nodes can be killed. Not thread-safe.
 */
public final class DemoNode implements AutoCloseable {
    /** Longer than the limit of {@code server dev --nodes}, whose message names the cause. */
    private static final Duration START_LIMIT = Duration.ofSeconds(150);

    private static final Duration STOP_LIMIT = Duration.ofSeconds(15);

    private static final List<String> SHORT_LIVED = Jvm.flagsOf("short-lived.args");

    private final Path data;
    private final int nodes;
    private final Map<String, String> settings;
    private final boolean kafka;
    private String clusterUrl = "";
    private String kafkaBrokers = "";
    private int port;
    private int httpPort;
    private @Nullable NodeProcess process;
    private final Thread cleaner = new Thread(this::vanish, "demo-node-end");

    private DemoNode(Path data, int nodes, Map<String, String> settings, boolean kafka) {
        this.data = data;
        this.nodes = nodes;
        this.settings = settings;
        this.kafka = kafka;
    }

    /** Starts a node on free ports. Returns when it is ready. */
    public static DemoNode start(Path data) throws IOException, InterruptedException {
        return start(data, 1);
    }

    /** Starts a node or a cluster on free ports. Returns when all nodes are ready. */
    public static DemoNode start(Path data, int nodes) throws IOException, InterruptedException {
        return start(data, nodes, Map.of());
    }

    /** Starts a node or a cluster with further environment variables. */
    public static DemoNode start(Path data, int nodes, Map<String, String> settings)
            throws IOException, InterruptedException {
        return start(new DemoNode(data, nodes, settings, false));
    }

    private static DemoNode start(DemoNode node) throws IOException, InterruptedException {
        // However this process ends, the nodes must end too.
        Runtime.getRuntime().addShutdownHook(node.cleaner);
        node.launch();
        return node;
    }

    /** Starts a node or a cluster that also serves Kafka's clients. */
    static DemoNode startWithKafka(Path data, int nodes) throws IOException, InterruptedException {
        return start(new DemoNode(data, nodes, Map.of(), true));
    }

    String kafkaBrokers() {
        return kafkaBrokers;
    }

    public String url() {
        return nodes > 1 ? clusterUrl : "hadron://127.0.0.1:" + port;
    }

    int nodes() {
        return nodes;
    }

    public int port() {
        return port;
    }

    public int httpPort() {
        return httpPort;
    }

    public long pid() {
        NodeProcess running = process;
        return running == null ? -1 : running.pid();
    }

    /** Kills the process like {@code kill -9}, without any clean-up. */
    public void kill() {
        NodeProcess running = process;
        if (running != null) {
            running.kill();
        }
    }

    /** Restarts the node with the same data and ports. Returns when it is ready. */
    public void restart() throws IOException, InterruptedException {
        launch();
    }

    private void launch() throws IOException, InterruptedException {
        NodeCommand command =
                server().dev(data, port, httpPort)
                        .clearSettings("HADRON_JAVA_HOME", "HADRON_NO_AOT", "HADRON_NO_BUILD")
                        .set("HADRON_JVM_OPTS", String.join(" ", SHORT_LIVED))
                        .errors(ProcessBuilder.Redirect.appendTo(log().toFile()));
        settings.forEach(command::set);
        if (nodes > 1) {
            command.arguments("--nodes", Integer.toString(nodes));
        }
        if (kafka) {
            command.arguments("--kafka-port", "0");
        }
        NodeProcess started = command.start("demo-node");
        process = started;
        ReadyLine ready = awaitReady(started);
        kafkaBrokers = kafka ? ready.kafka() : "";
        if (nodes > 1) {
            clusterUrl = ready.url();
        } else {
            port = ready.port();
            httpPort = ready.httpPort();
        }
    }

    private ReadyLine awaitReady(NodeProcess started) throws IOException, InterruptedException {
        try {
            return started.awaitReady(START_LIMIT);
        } catch (IllegalStateException e) {
            throw OperationFailure.failed(
                    (nodes > 1 ? "the cluster" : "the node") + " did not start: " + lastWords(),
                    "hadron doctor");
        }
    }

    private Path log() {
        return data.resolveSibling(data.getFileName() + ".log");
    }

    /**
     * Returns the command that starts the server. Prefers the launcher, which knows the flags for a
     * fast start.
     */
    private static NodeCommand server() {
        String launcher = System.getProperty("hadron.launcher");
        if (launcher != null) {
            return NodeCommand.launcher(Path.of(launcher));
        }
        List<String> flags =
                new ArrayList<>(Jvm.frugalFlags("-XX:+ExitOnOutOfMemoryError", "-Xmx256m"));
        flags.addAll(SHORT_LIVED);
        return NodeCommand.java(flags, Jvm.ownClasses());
    }

    private String lastWords() throws IOException {
        if (!Files.exists(log())) {
            return "its log is empty";
        }
        List<String> lines = Files.readAllLines(log());
        return String.join("\n  ", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
    }

    /** Stops the process like SIGTERM; kills it after 15 seconds. */
    public void stop() throws InterruptedException {
        NodeProcess running = process;
        if (running != null) {
            running.stopOrKill(STOP_LIMIT);
        }
    }

    /** Stops the nodes and deletes their files when this process ends. */
    private void vanish() {
        try {
            kill();
            stopAndDelete();
        } catch (IOException | InterruptedException e) {
            // This process is ending, so there is no way to report the failure. The directory for
            // temporary files keeps the data.
        }
    }

    /** Stops the process and deletes its data, its log, and the directory that contains both. */
    public synchronized void stopAndDelete() throws IOException, InterruptedException {
        stop();
        FileTrees.delete(data);
        Files.deleteIfExists(log());
        Path folder = data.getParent();
        if (folder != null) {
            Files.deleteIfExists(folder);
        }
    }

    @Override
    public void close() throws InterruptedException {
        stop();
        try {
            Runtime.getRuntime().removeShutdownHook(cleaner);
        } catch (IllegalStateException e) {
            // This process is ending, so the shutdown hook is already running.
            kill();
        }
    }
}
