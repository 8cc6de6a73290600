package io.hadron.system.survive;

import io.hadron.launch.Jvm;
import io.hadron.launch.LocalPorts;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A real node in a process of its own, that can be killed and started again on the same data and
 * ports.
 */
final class RealNode implements AutoCloseable {
    private static final Duration EXIT_LIMIT = Duration.ofMinutes(1);
    private static final Duration LONG_LIMIT = Duration.ofMinutes(5);

    private final Path data;
    private final Map<String, String> settings = new TreeMap<>();
    private final List<String> jvmFlags = new ArrayList<>(Jvm.frugalFlags("-Xmx384m"));
    private List<String> prefix = List.of();
    private List<String> command;
    private final int port = LocalPorts.free();
    private @Nullable NodeProcess process;
    private int adminPort;

    RealNode(Path data) {
        this.data = data;
        set("HADRON_LISTEN_PORT", Integer.toString(port));
        set("HADRON_NODE_DATA", data.toString());
        command =
                List.of(
                        "dev",
                        "--data",
                        data.toString(),
                        "--port",
                        Integer.toString(port),
                        "--http-port",
                        "0");
    }

    /** Replaces what comes after {@code hadron server}. */
    RealNode command(String... words) {
        command = List.of(words);
        return this;
    }

    /** Sets an environment variable for the next start. */
    RealNode set(String name, String value) {
        settings.put(name, value);
        return this;
    }

    String setting(String name) {
        return String.valueOf(settings.get(name));
    }

    /** Adds a flag of the JVM for the next start. */
    RealNode jvm(String flag) {
        jvmFlags.add(flag);
        return this;
    }

    /** A command that runs it with other limits, and becomes its process. */
    RealNode under(String... words) {
        prefix = List.of(words);
        return this;
    }

    /** Starts and waits until it is ready. Fails if it exits first. */
    RealNode start() throws IOException, InterruptedException {
        adminPort = begin().current().awaitReady(LONG_LIMIT).httpPort();
        return this;
    }

    /** Begins to start, and does not wait for anything. */
    RealNode begin() throws IOException {
        process =
                NodeCommand.java(jvmFlags, Jvm.ownClasses())
                        .under(prefix)
                        .arguments(command.toArray(String[]::new))
                        .set(settings)
                        .start("the node");
        return this;
    }

    /** Starts what is expected to end by itself; returns its exit code. */
    int startExpectingExit() throws IOException, InterruptedException {
        return begin().awaitExit();
    }

    /** {@code kill -9}. */
    void kill() {
        current().kill();
    }

    /** {@code SIGSTOP} or {@code SIGCONT}. */
    void signal(String name) throws IOException, InterruptedException {
        current().signal(name);
    }

    /** SIGTERM; returns the exit code. */
    int stop() throws InterruptedException {
        return current().stop(LONG_LIMIT);
    }

    /** Waits until it ends by itself; returns the exit code. */
    int awaitExit() throws InterruptedException {
        return current().awaitExit(EXIT_LIMIT);
    }

    private NodeProcess current() {
        NodeProcess running = process;
        if (running == null) {
            throw new IllegalStateException("not started");
        }
        return running;
    }

    boolean isAlive() {
        return current().isAlive();
    }

    long pid() {
        return current().pid();
    }

    String url() {
        return "hadron://127.0.0.1:" + port;
    }

    int port() {
        return port;
    }

    int adminPort() {
        return adminPort;
    }

    Path data() {
        return data;
    }

    /**
     * The value of a metric, by its name and labels as {@code /metrics} prints them; -1 if it is
     * not there.
     */
    double metric(String name) throws IOException {
        URI page = URI.create("http://127.0.0.1:" + adminPort + "/metrics");
        try (InputStream in = page.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
                    .findFirst()
                    .orElse(-1);
        }
    }

    /** Memory of the process that is in RAM now. */
    long residentBytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                .findFirst()
                .orElse(-1);
    }

    /** The output of the node since its last start. */
    String log() {
        return process == null ? "" : process.log();
    }

    @Override
    public void close() {
        NodeProcess running = process;
        if (running != null) {
            running.kill();
        }
    }
}
