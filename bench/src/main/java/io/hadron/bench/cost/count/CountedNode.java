package io.hadron.bench.cost.count;

import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The process of a node, with its counters. */
public final class CountedNode implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration REST = Duration.ofMillis(500);

    private final Instruments instruments;
    private final LibraryCalls calls;
    private final NodeProcess process;
    private final BlockingQueue<Long> allocated = new LinkedBlockingQueue<>();
    private final Map<Path, ThreadCounts> threads = new HashMap<>();

    /**
     * Starts the process, and returns at once.
     *
     * @param table a new file for the counts
     */
    public CountedNode(String name, NodeCommand command, Instruments instruments, Path table)
            throws IOException {
        this.instruments = instruments;
        calls = new LibraryCalls(table);
        Path library = instruments.library();
        if (library != null) {
            command.set(calls.environment(library));
        }
        process = command.errors(ProcessBuilder.Redirect.PIPE).onLine(this::heard).start(name);
    }

    private void heard(String line) {
        if (line.startsWith(HeapProbe.ANSWER)) {
            allocated.add(Long.parseLong(line.substring(HeapProbe.ANSWER.length())));
        }
    }

    public void awaitReady() throws IOException, InterruptedException {
        process.awaitReady(PATIENCE);
        if (!calls.isLoaded()) {
            instruments.lackLibrary(
                    "the nodes cannot load a library from their directory; choose a --dir that allows programs, and has no space or colon in its path");
        }
        // The witness is synced once a second, but only under load: no subtraction would remove it.
        for (Path file : list("fd")) {
            if (file.toFile().getCanonicalPath().endsWith("/witness")) {
                calls.ignore(Integer.parseInt(file.getFileName().toString()));
            }
        }
    }

    /**
     * Waits until the node stops writing: new nodes practise commands of the cluster controller.
     */
    public void awaitRest() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        long before;
        do {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("a node without clients keeps syncing:\n" + process.log());
            }
            before = allSyncs();
            Thread.sleep(REST);
        } while (allSyncs() != before);
    }

    private long allSyncs() throws IOException {
        long sum = 0;
        for (Path task : list("task")) {
            sum += calls.syncs(Integer.parseInt(task.getFileName().toString()));
        }
        return sum;
    }

    /** Returns the counts so far. Only the difference of two readings has a meaning. */
    public Map<Count, Long> read() throws IOException, InterruptedException {
        if (!process.isAlive()) {
            throw new IOException("a node has ended:\n" + process.log());
        }
        OutputStream probe = process.process().getOutputStream();
        probe.write('\n');
        probe.flush();
        Map<Count, Long> sums = new EnumMap<>(Count.class);
        for (Path task : list("task")) {
            threads.computeIfAbsent(task, ThreadCounts::new);
        }
        for (ThreadCounts thread : threads.values()) {
            thread.read(instruments, calls)
                    .forEach((count, value) -> sums.merge(count, value, Long::sum));
        }
        Long bytes = allocated.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        if (bytes == null) {
            throw new IOException("a node does not report its allocations:\n" + process.log());
        }
        sums.put(Count.ALLOCATED, bytes);
        sums.keySet().removeAll(instruments.missing().keySet());
        return sums;
    }

    private List<Path> list(String folder) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("/proc/" + process.pid(), folder))) {
            return files.toList();
        }
    }

    @Override
    public void close() throws IOException {
        process.kill();
        calls.close();
        for (ThreadCounts thread : threads.values()) {
            thread.close();
        }
    }
}
