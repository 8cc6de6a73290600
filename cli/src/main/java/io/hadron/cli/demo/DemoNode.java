package io.hadron.cli.demo;

import io.hadron.operations.OperationFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node, or a cluster of several nodes, in its own process. A single node can be killed and
 * restarted; in a cluster, single nodes can be killed. Not thread-safe.
 */
public final class DemoNode implements AutoCloseable {
    /** Longer than the limit of {@code server dev --nodes}, whose message names the cause. */
    private static final long START_SECONDS = 150;

    private static final long STOP_SECONDS = 15;
    private static final Pattern READY =
            Pattern.compile("ready hadron://[^ :]+:([0-9]+) http://[^ :]+:([0-9]+).*");
    private static final Pattern CLUSTER_READY = Pattern.compile("ready (hadron://[^ ]+) nodes=.*");

    /**
     * The nodes end before the second compiler pays off, and profiling for it slows them down. The
     * code cache is then small, and its default threshold would cause garbage collections.
     */
    private static final String SHORT_LIVED = "-XX:TieredStopAtLevel=1 -XX:SweeperThreshold=75";

    private final Path data;
    private final int nodes;
    private String clusterUrl = "";
    private int port;
    private int httpPort;
    private @Nullable Process process;
    private final Thread cleaner = new Thread(this::vanish, "demo-node-end");

    private DemoNode(Path data, int nodes) {
        this.data = data;
        this.nodes = nodes;
    }

    /** Starts a node on free ports. Returns when it is ready. */
    public static DemoNode start(Path data) throws IOException, InterruptedException {
        return start(data, 1);
    }

    /** Starts a node or a cluster on free ports. Returns when all nodes are ready. */
    public static DemoNode start(Path data, int nodes) throws IOException, InterruptedException {
        DemoNode node = new DemoNode(data, nodes);
        // However this process ends, the nodes must end too.
        Runtime.getRuntime().addShutdownHook(node.cleaner);
        node.launch();
        return node;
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
        Process running = process;
        return running == null ? -1 : running.pid();
    }

    /** Kills the process like {@code kill -9}, without any clean-up. */
    public void kill() throws InterruptedException {
        Process running = process;
        if (running != null) {
            running.destroyForcibly().waitFor();
        }
    }

    /** Restarts the node with the same data and ports. Returns when it is ready. */
    public void restart() throws IOException, InterruptedException {
        launch();
    }

    private void launch() throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command());
        // HADRON_* variables of the user's shell must not configure this node.
        builder.environment()
                .keySet()
                .removeIf(name ->
                        name.startsWith("HADRON_")
                                && !name.equals("HADRON_JAVA_HOME")
                                && !name.equals("HADRON_NO_AOT"));
        builder.environment().put("HADRON_NO_BUILD", "1");
        builder.environment().put("HADRON_JVM_OPTS", SHORT_LIVED);
        builder.redirectError(ProcessBuilder.Redirect.appendTo(log().toFile()));
        Process started = builder.start();
        process = started;
        started.getOutputStream().close();
        awaitReady(started);
    }

    private Path log() {
        return data.resolveSibling(data.getFileName() + ".log");
    }

    /**
     * Returns the command that starts the server. Prefers the launcher, which knows the flags for a
     * fast start.
     */
    private List<String> command() {
        List<String> command = new ArrayList<>();
        String launcher = System.getProperty("hadron.launcher");
        if (launcher != null) {
            command.add(launcher);
            command.add("server");
        } else {
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(List.of(SHORT_LIVED.split(" ")));
            command.addAll(
                    List.of(
                            "--enable-native-access=ALL-UNNAMED",
                            "--sun-misc-unsafe-memory-access=allow",
                            "-XX:+ExitOnOutOfMemoryError",
                            "-Xmx256m",
                            "-cp",
                            System.getProperty("java.class.path"),
                            "io.hadron.server.ServerMain"));
        }
        command.addAll(List.of("dev", "--data", data.toString()));
        command.addAll(List.of("--port", Integer.toString(port)));
        command.addAll(List.of("--http-port", Integer.toString(httpPort)));
        if (nodes > 1) {
            command.addAll(List.of("--nodes", Integer.toString(nodes)));
        }
        return command;
    }

    private void awaitReady(Process started) throws IOException, InterruptedException {
        BlockingQueue<String> first = new ArrayBlockingQueue<>(1);
        Thread reader = new Thread(() -> drain(started, first), "demo-node-output");
        reader.setDaemon(true);
        reader.start();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        String ready = null;
        while (ready == null && started.isAlive() && System.nanoTime() < deadline) {
            ready = first.poll(50, TimeUnit.MILLISECONDS);
        }
        if (ready == null) {
            ready = first.poll();
        }
        Matcher matcher = (nodes > 1 ? CLUSTER_READY : READY).matcher(ready == null ? "" : ready);
        if (!matcher.matches()) {
            throw OperationFailure.failed(
                    (nodes > 1 ? "the cluster" : "the node") + " did not start: " + lastWords(),
                    "hadron doctor");
        }
        if (nodes > 1) {
            clusterUrl = matcher.group(1);
            return;
        }
        port = Integer.parseInt(matcher.group(1));
        httpPort = Integer.parseInt(matcher.group(2));
    }

    private static void drain(Process started, BlockingQueue<String> first) {
        try (BufferedReader lines =
                new BufferedReader(
                        new InputStreamReader(started.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("ready")) {
                    first.offer(line);
                }
            }
        } catch (IOException e) {
            // The process was killed and writes no more output.
            first.offer("");
        }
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
        Process running = process;
        if (running != null) {
            running.destroy();
            if (!running.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                running.destroyForcibly().waitFor();
            }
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
            killNow();
        }
    }

    private void killNow() {
        Process running = process;
        if (running != null) {
            running.destroyForcibly();
        }
    }

    /** Stops the process and deletes its data, its log, and the directory that contains both. */
    public void stopAndDelete() throws IOException, InterruptedException {
        stop();
        deleteData();
        Files.deleteIfExists(log());
        Path folder = data.getParent();
        if (folder != null) {
            Files.deleteIfExists(folder);
        }
    }

    private void deleteData() throws IOException {
        if (!Files.exists(data)) {
            return;
        }
        try (Stream<Path> all = Files.walk(data)) {
            all.sorted(Comparator.reverseOrder())
                    .forEach(path -> {
                        try {
                            Files.delete(path);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
        }
    }

    @Override
    public void close() throws InterruptedException {
        stop();
        try {
            Runtime.getRuntime().removeShutdownHook(cleaner);
        } catch (IllegalStateException e) {
            // This process is ending, so the shutdown hook is already running.
            killNow();
        }
    }
}
