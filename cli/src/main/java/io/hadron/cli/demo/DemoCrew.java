package io.hadron.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.cli.output.Progress;
import io.hadron.cli.session.Session;
import io.hadron.client.HadronClient;
import io.hadron.launch.Jvm;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * The worker processes of a demo, and a client of their node. A worker ends with this process,
 * which holds its standard input.
 */
final class DemoCrew implements Call, AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long POLL_MS = 100;

    private final Session session;
    private final String url;
    private final Path folder;
    private final HadronClient client;
    private final SequencedMap<String, Process> workers = new LinkedHashMap<>();
    private int started;

    DemoCrew(Session session, String url, Path folder) throws IOException {
        this.session = session;
        this.url = url;
        this.folder = Files.createDirectories(folder);
        client = HadronClient.builder(url).name("demo").onNotice(_ -> {}).connect();
    }

    /** Creates a folder that the workers can read. */
    Path folder(String name) throws IOException {
        return Files.createDirectories(folder.resolve(name));
    }

    /** Returns when the new workers are ready. */
    void start(int count) throws IOException, InterruptedException {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = "w" + ++started;
            ProcessBuilder builder =
                    new ProcessBuilder(command(name))
                            .redirectErrorStream(true)
                            .redirectOutput(log(name).toFile());
            // The user's token and context belong to another cluster.
            builder.environment()
                    .keySet()
                    .removeIf(variable ->
                            variable.startsWith("HADRON_")
                                    && !List.of("HADRON_JAVA_HOME", "HADRON_NO_AOT")
                                            .contains(variable));
            builder.environment().put("HADRON_NO_BUILD", "1");
            builder.environment()
                    .put("HADRON_JVM_OPTS", String.join(" ", Jvm.flagsOf("short-lived.args")));
            Process worker = builder.start();
            workers.put(name, worker);
            names.add(name);
            say(
                    "  $ hadron worker run --name "
                            + name
                            + " --slots 2 --files .    # pid "
                            + worker.pid());
        }
        await("starting", count, count, () -> names.stream().filter(this::isReady).count());
    }

    private List<String> command(String name) {
        String launcher = System.getProperty("hadron.launcher");
        List<String> command =
                new ArrayList<>(
                        launcher != null
                                ? List.of(launcher)
                                : Jvm.command(
                                        Jvm.frugalFlags("-Xmx128m"),
                                        Jvm.ownClasses(),
                                        "io.hadron.cli.HadronCli"));
        command.addAll(List.of("worker", "run", "--url", url, "-n", "default", "--name", name));
        command.addAll(List.of("--slots", "2", "--files", folder.toString(), "--end-with-input"));
        return command;
    }

    private Path log(String name) {
        return folder.resolve(name + ".log");
    }

    private boolean isReady(String name) {
        try {
            return new String(Files.readAllBytes(log(name)), UTF_8).contains("ready " + name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void killOldest(String moment) {
        Map.Entry<String, Process> victim = workers.pollFirstEntry();
        victim.getValue().destroyForcibly().onExit().join();
        say("  $ kill -9 " + victim.getValue().pid() + "    # " + victim.getKey() + ", " + moment);
    }

    void killAll(String moment) {
        while (!workers.isEmpty()) {
            killOldest(moment);
        }
    }

    int killed() {
        return started - workers.size();
    }

    /**
     * Shows a bar up to {@code total} until the figure reaches the goal, and returns the figure.
     */
    long await(String what, long goal, long total, LongSupplier figure)
            throws InterruptedException {
        Deadline deadline = Deadline.after(PATIENCE);
        long now = figure.getAsLong();
        try (Progress bar = session.progress("  " + what, total)) {
            for (; now < goal; now = figure.getAsLong()) {
                if (deadline.isOver() || !workers.values().stream().allMatch(Process::isAlive)) {
                    throw OperationFailure.failed(
                            (deadline.isOver() ? "the time is over" : "a worker has ended")
                                    + " while "
                                    + what
                                    + ", at "
                                    + now
                                    + " of "
                                    + total,
                            "see the workers' logs in " + folder);
                }
                bar.at(now, String.join(" ", workers.keySet()));
                Thread.sleep(POLL_MS);
            }
        }
        return now;
    }

    @Override
    public HadronClient client() {
        return client;
    }

    @Override
    public Duration timeout() {
        return PATIENCE;
    }

    @Override
    public ZoneId zone() {
        return session.zone();
    }

    @Override
    public void say(String text) {
        session.say(text);
    }

    @Override
    public void close() {
        workers.values().forEach(worker -> worker.destroyForcibly().onExit().join());
        client.close();
    }
}
