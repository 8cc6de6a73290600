package io.hadron.bench.compare;

import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A child process. It is killed when this process exits. */
public final class Child implements AutoCloseable {
    private static final long STOP_SECONDS = 30;
    private static final int LOG_TAIL = 20;
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    private static volatile boolean exiting;

    static {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(
                                () -> {
                                    exiting = true;
                                    RUNNING.forEach(Process::destroyForcibly);
                                },
                                "bench-cleanup"));
    }

    private final Process process;
    private final Path log;

    private Child(Process process, Path log) {
        this.process = process;
        this.log = log;
        RUNNING.add(process);
        if (exiting) {
            process.destroyForcibly();
        }
    }

    /**
     * Starts a process.
     *
     * @param log file for its standard error
     */
    public static Child start(List<String> command, Map<String, String> environment, Path log) {
        return start(new ProcessBuilder(command), environment, log);
    }

    /** Starts a process whose standard output nobody reads. Both its streams go to the log. */
    public static Child logged(List<String> command, Map<String, String> environment, Path log) {
        return start(
                new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())),
                environment,
                log);
    }

    private static Child start(ProcessBuilder builder, Map<String, String> environment, Path log) {
        builder.environment().putAll(environment);
        builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        try {
            return new Child(builder.start(), log);
        } catch (IOException e) {
            throw new UncheckedIOException("could not start " + builder.command().getFirst(), e);
        }
    }

    /** Starts a node of Hadron, and waits until it is ready. */
    public static Child node(NodeCommand command, Path log) {
        NodeProcess node;
        try {
            node = command.errors(ProcessBuilder.Redirect.appendTo(log.toFile())).start("node");
        } catch (IOException e) {
            throw new UncheckedIOException("could not start a node", e);
        }
        Child child = new Child(node.process(), log);
        try {
            node.ready().join();
        } catch (CompletionException e) {
            throw child.failed("ended before it printed 'ready'");
        }
        return child;
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the next line of its standard output; null = the end. */
    public @Nullable String line() {
        try {
            return process.inputReader().readLine();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the next line of its standard output, which depends on the work of other processes.
     *
     * @throws IllegalStateException as soon as this process or one of the others has ended
     */
    String lineWhileAlive(List<Child> others) {
        var line =
                CompletableFuture.supplyAsync(
                        () -> Optional.ofNullable(line()), Thread::startVirtualThread);
        List<CompletableFuture<?>> events = new ArrayList<>(List.of(line));
        others.forEach(other -> events.add(other.process.onExit()));
        CompletableFuture.anyOf(events.toArray(CompletableFuture<?>[]::new)).join();
        for (Child other : others) {
            if (!other.isAlive()) {
                throw other.failed("ended with exit code " + other.process.exitValue());
            }
        }
        return line.join().orElseThrow(() -> failed("has ended"));
    }

    /** Drops the output, and waits for the exit code 0. */
    public void succeed() {
        process.inputReader().lines().forEach(_ -> {});
        int code = process.onExit().join().exitValue();
        if (code != 0) {
            throw failed("ended with exit code " + code);
        }
    }

    /** Sends a line to its standard input. */
    public void tell(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Kills the process after this time, so that readers of its output do not wait forever. An
     * interrupt of the returned thread lifts the limit.
     */
    public Thread limit(long seconds) {
        return Thread.ofVirtual()
                .start(() -> {
                    try {
                        if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                            process.destroyForcibly();
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    public IllegalStateException failed(String what) {
        String tail = "";
        try {
            List<String> lines = Files.readAllLines(log);
            tail =
                    String.join(
                            "\n",
                            lines.subList(Math.max(0, lines.size() - LOG_TAIL), lines.size()));
        } catch (IOException e) {
            // Throw the exception without the log.
        }
        return new IllegalStateException(
                "process " + pid() + " " + what + "; " + log + ":\n" + tail);
    }

    /** Kills the process like a crash, and waits until it has ended. */
    public void kill() {
        try {
            process.destroyForcibly().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Asks the process to end, without waiting. */
    public void askToEnd() {
        process.destroy();
    }

    /** Asks the process to end. Kills it if it does not. */
    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        RUNNING.remove(process);
    }
}
