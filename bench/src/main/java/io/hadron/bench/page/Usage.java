package io.hadron.bench.page;

import io.hadron.bench.compare.Broker;
import io.hadron.bench.compare.Child;
import io.hadron.bench.compare.OtherLoad;
import io.hadron.bench.compare.ProcessStat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The resources that a load has used up to a moment. Processor times are in seconds.
 *
 * @param compilers the part of {@code brokerCpu} that each compiler thread has used
 * @param written bytes that each node has written to files
 * @param read bytes that the nodes have read from disk
 * @param diskWait time in which processors were idle and waited for the disk
 */
record Usage(
        double brokerCpu,
        Map<Long, Double> compilers,
        double clientCpu,
        List<Long> written,
        long read,
        double diskWait,
        OtherLoad others) {
    private static final long KERNEL = 2;
    private static final int IOWAIT = 5;

    static Usage now(Broker broker, Child client) {
        for (Child node : broker.nodes()) {
            if (!node.isAlive()) {
                throw node.failed("of a broker ended under load");
            }
        }
        Map<Long, Double> compilers = compilers(broker.nodes());
        double brokerCpu = broker.cpuSeconds();
        double clientCpu =
                ProcessStat.of(client.pid())
                        .orElseThrow(() -> client.failed("ended under load"))
                        .cpuSeconds();
        OtherLoad others = OtherLoad.now();
        return new Usage(
                brokerCpu,
                compilers,
                clientCpu,
                broker.nodes().stream().map(node -> io(node, "write_bytes: ")).toList(),
                broker.nodes().stream().mapToLong(node -> io(node, "read_bytes: ")).sum(),
                ProcessStat.machineSeconds(IOWAIT),
                others);
    }

    double secondsSince(Usage before) {
        return (others.atNanos() - before.others.atNanos()) / 1e9;
    }

    /**
     * Returns the time of the kernel's threads, which write the page cache and the journal to disk.
     */
    double kernelCpuSince(Usage before) {
        double seconds = 0;
        for (ProcessStat thread : others.processes().values()) {
            if (thread.parent() == KERNEL) {
                ProcessStat earlier = before.others.processes().get(thread.pid());
                seconds += thread.cpuSeconds() - (earlier == null ? 0 : earlier.cpuSeconds());
            }
        }
        return seconds;
    }

    double compilerCpuSince(Usage before) {
        return secondsBetween(before.compilers, compilers);
    }

    /** Returns the processor seconds of each compiler thread, by its id. */
    static Map<Long, Double> compilers(List<Child> processes) {
        Map<Long, Double> compilers = new HashMap<>();
        processes.forEach(process -> compilers.putAll(ProcessStat.compilers(process.pid())));
        return compilers;
    }

    static double secondsBetween(Map<Long, Double> before, Map<Long, Double> after) {
        return after.entrySet().stream()
                .mapToDouble(
                        thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0.0))
                .sum();
    }

    LongSummaryStatistics writtenSince(Usage before) {
        return IntStream.range(0, written.size())
                .mapToLong(node -> written.get(node) - before.written.get(node))
                .summaryStatistics();
    }

    private static long io(Child node, String field) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + node.pid() + "/io"))) {
            return lines.filter(line -> line.startsWith(field))
                    .mapToLong(line -> Long.parseLong(line.substring(field.length())))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
