package io.hadron.bench.page;

import io.hadron.bench.compare.Directories;
import io.hadron.bench.compare.Pause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The directory of the measurements. Ends a measurement that fills the disk or hangs. No process
 * and no data outlive a measurement, even after Ctrl-C.
 */
final class Workspace implements AutoCloseable {
    static final long GB = 1_000_000_000;

    private static final long LEAST_FREE = 3 * GB;
    private static final long LOOK_MS = 500;

    private final Path root;
    private final Path failedLogs;
    private final LongSupplier freeBytes;
    private final Thread onExit = new Thread(this::exit, "bench-workspace");

    /** A shell can leave its own children to this process, such as a {@code tee} for the output. */
    private final List<ProcessHandle> inherited = ProcessHandle.current().children().toList();

    private volatile boolean exiting;

    /**
     * Takes over an empty directory.
     *
     * @param failedLogs receives the logs of failed measurements
     */
    Workspace(Path root, Path failedLogs, LongSupplier freeBytes) {
        this.root = root;
        this.failedLogs = failedLogs;
        this.freeBytes = freeBytes;
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    /** Runs a measurement in an empty directory. */
    <T> T run(String name, Duration limit, Function<Path, T> measurement) {
        Path dir = directory(name);
        try {
            return step(dir, limit, () -> measurement.apply(dir));
        } finally {
            clean(dir);
        }
    }

    Path directory(String name) {
        return Directories.fresh(root, name);
    }

    /**
     * Runs a part of a measurement. Its processes stay until {@link #clean}, unless it hangs or
     * fills the disk.
     */
    <T> T step(Path dir, Duration limit, Supplier<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread worker =
                Thread.ofPlatform()
                        .name("bench-" + dir.getFileName())
                        .daemon()
                        .uncaughtExceptionHandler((_, error) -> result.completeExceptionally(error))
                        .start(() -> result.complete(work.get()));
        try {
            return guard(result, limit);
        } catch (RuntimeException e) {
            if (!result.isDone()) {
                worker.interrupt();
                killChildren();
            }
            // Ctrl-C may reach the children first. Their end must not be saved as a failure.
            do {
                Pause.ms(LOOK_MS);
            } while (exiting);
            keepLogs(dir);
            throw new IllegalStateException(
                    String.valueOf(e.getMessage()).replace(dir + "/", ""), e);
        }
    }

    private <T> T guard(CompletableFuture<T> result, Duration limit) {
        long start = System.nanoTime();
        while (freeBytes.getAsLong() >= LEAST_FREE) {
            try {
                return result.get(LOOK_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (System.nanoTime() - start > limit.toNanos()) {
                    throw new IllegalStateException(
                            "no result after " + limit.toSeconds() + " s", e);
                }
            } catch (ExecutionException e) {
                Throwable cause = Objects.requireNonNull(e.getCause());
                throw new IllegalStateException(
                        Objects.toString(cause.getMessage(), cause.toString()), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted", e);
            }
        }
        throw new IllegalStateException(
                "less than "
                        + LEAST_FREE / GB
                        + " GB of disk were free; make room, or use --work-dir");
    }

    private void keepLogs(Path dir) {
        try (Stream<Path> files = Files.walk(dir, 2)) {
            Path kept =
                    Files.createTempDirectory(
                            Files.createDirectories(failedLogs), dir.getFileName() + "-");
            for (Path log : files.filter(file -> file.toString().endsWith(".log")).toList()) {
                Files.copy(log, kept.resolve(dir.relativize(log).toString().replace('/', '-')));
            }
            System.err.println("  the logs are in " + kept);
        } catch (IOException | UncheckedIOException e) {
            System.err.println("  could not keep the logs: " + e);
        }
    }

    private void killChildren() {
        for (ProcessHandle child : ProcessHandle.current().children().toList()) {
            if (!inherited.contains(child)) {
                child.descendants().forEach(ProcessHandle::destroyForcibly);
                child.destroyForcibly();
                child.onExit().join();
            }
        }
    }

    /** Ends all processes, and deletes the directory. */
    synchronized void clean(Path dir) {
        killChildren();
        Directories.delete(dir);
    }

    private void exit() {
        exiting = true;
        System.err.println(
                "stopping; finished rounds are saved, and --continue measures the others");
        clean(root);
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(onExit);
        clean(root);
    }
}
