package io.hadron.launch;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** One process of a node, from {@link NodeCommand#start} to its end. Thread-safe. */
public final class NodeProcess {
    private static final int LOG_LINES = 4_000;

    private final String name;
    private final Process process;
    private final Consumer<String> listener;
    private final Deque<String> log = new ArrayDeque<>();
    private final CompletableFuture<ReadyLine> ready = new CompletableFuture<>();
    private final CompletableFuture<Integer> exit = new CompletableFuture<>();

    private NodeProcess(String name, Process process, Consumer<String> listener) {
        this.name = name;
        this.process = process;
        this.listener = listener;
    }

    static NodeProcess start(String name, ProcessBuilder builder, Consumer<String> listener)
            throws IOException {
        Process process = builder.start();
        NodeProcess node = new NodeProcess(name, process, listener);
        var _ =
                CompletableFuture.allOf(
                                node.follow("out", process.inputReader(StandardCharsets.UTF_8)),
                                node.follow("err", process.errorReader(StandardCharsets.UTF_8)),
                                process.onExit())
                        .whenComplete((_, _) -> node.ended());
        return node;
    }

    private CompletableFuture<?> follow(String stream, BufferedReader lines) {
        return CompletableFuture.runAsync(
                () -> read(lines), Thread.ofPlatform().name(name + "-" + stream).daemon()::start);
    }

    private void read(BufferedReader lines) {
        try (lines) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                keep(line);
                listener.accept(line);
                if (ReadyLine.matches(line)) {
                    ready.complete(new ReadyLine(line));
                }
            }
        } catch (IOException | UncheckedIOException e) {
            keep("(cannot read the output: " + e + ")");
        }
    }

    private synchronized void keep(String line) {
        log.addLast(line);
        if (log.size() > LOG_LINES) {
            log.removeFirst();
        }
    }

    private void ended() {
        int code = process.exitValue();
        ready.completeExceptionally(
                new IllegalStateException(name + " ended with exit code " + code));
        exit.complete(code);
    }

    /** Completes when the node serves. Fails if the process ends first. */
    public CompletableFuture<ReadyLine> ready() {
        return ready;
    }

    /** Completes with the exit code, when the process has ended and its output is read. */
    public CompletableFuture<Integer> exit() {
        return exit;
    }

    /**
     * Waits until the node serves.
     *
     * @throws IllegalStateException with the log, if the process or the time ends first
     */
    public ReadyLine awaitReady(Duration limit) throws InterruptedException {
        return await(ready, limit, "is not ready");
    }

    /**
     * Waits for the end of the process, and returns the exit code.
     *
     * @throws IllegalStateException with the log, if the time ends first
     */
    public int awaitExit(Duration limit) throws InterruptedException {
        return await(exit, limit, "did not exit");
    }

    private <T> T await(CompletableFuture<T> event, Duration limit, String late)
            throws InterruptedException {
        try {
            return event.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException(name + " has exited:\n" + log(), e);
        } catch (TimeoutException e) {
            throw new IllegalStateException(name + " " + late + ":\n" + log(), e);
        }
    }

    /** Sends a signal such as {@code STOP} or {@code HUP}. */
    public void signal(String signal) throws IOException, InterruptedException {
        if (new ProcessBuilder("kill", "-" + signal, Long.toString(pid())).start().waitFor() != 0) {
            throw new IOException("cannot send SIG" + signal + " to " + name);
        }
    }

    /** Sends SIGKILL, and waits until the process is gone. */
    public void kill() {
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }

    /** Sends SIGTERM, then waits like {@link #awaitExit}. */
    public int stop(Duration limit) throws InterruptedException {
        process.toHandle().destroy(); // Process.destroy() would close the output
        return awaitExit(limit);
    }

    /** Sends SIGTERM, drops all further output, and returns at once. */
    public void stopSilently() {
        process.destroy();
    }

    /** Sends SIGTERM, and kills the process if it outlives the limit. */
    public void stopOrKill(Duration limit) throws InterruptedException {
        stopSilently();
        if (!process.waitFor(limit)) {
            kill();
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public long pid() {
        return process.pid();
    }

    /** Returns the process, for callers that also manage other programs. Do not read its output. */
    public Process process() {
        return process;
    }

    /** Returns the last {@value #LOG_LINES} lines of output. */
    public synchronized String log() {
        return String.join("\n", log);
    }
}
