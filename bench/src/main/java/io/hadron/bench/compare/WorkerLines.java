package io.hadron.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Reader;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Reads one file with a worker and with Kafka Connect, in alternating pairs. A reader counts the
 * committed lines.
 */
final class WorkerLines {
    private static final int LINES = 2_000_000;
    private static final int WARM_PAIRS = 2;

    private final WorkerRun run;
    private final Path file;

    WorkerLines(WorkerRun run) throws IOException {
        this.run = run;
        file = run.dir().resolve("a");
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            for (int i = 0; i < LINES; i++) {
                out.write((Integer.toString(1_000_000_000 + i).repeat(10) + "\n").getBytes(UTF_8));
            }
        }
    }

    void alone() throws IOException {
        try (Child worker = run.worker("w", 2)) {
            Pause.ms(5_000);
            reportIdle(worker);
            reportRates(
                    IntStream.range(0, WARM_PAIRS + run.rounds())
                            .mapToObj(this::withHadron)
                            .toList());
        }
    }

    void against(ConnectCluster connect) throws IOException {
        Findings findings = run.findings();
        List<Double> ours = new ArrayList<>();
        List<Double> theirs = new ArrayList<>();
        try (Child worker = run.worker("w", 2)) {
            Child peer = connect.addWorker();
            Pause.ms(5_000);
            reportIdle(worker);
            findings.add("idle worker, MiB, Connect", List.of(ProcessStat.residentMib(peer.pid())));
            for (int pair = 0; pair < WARM_PAIRS + run.rounds(); pair++) {
                if (pair % 2 == 0) {
                    ours.add(withHadron(pair));
                }
                rest();
                connect.read("lines-" + pair, file);
                theirs.add(linesPerSecond(connect::arrivals));
                connect.delete("lines-" + pair);
                if (pair % 2 == 1) {
                    ours.add(withHadron(pair));
                }
            }
        }
        reportRates(ours);
        findings.add("lines a second, Connect", theirs.subList(WARM_PAIRS, theirs.size()));
        findings.add(
                "lines a second, ratio",
                IntStream.range(WARM_PAIRS, ours.size())
                        .mapToObj(i -> ours.get(i) / theirs.get(i))
                        .toList(),
                new Bar.RatioAtLeast(3));
        findings.add("takeover after kill -9, ms, Connect", List.of(takeoverMs(connect)));
    }

    private void reportIdle(Child worker) {
        run.findings()
                .add(
                        "idle worker, MiB",
                        List.of(ProcessStat.residentMib(worker.pid())),
                        new Bar.ValueAtMost(150));
    }

    private void reportRates(List<Double> rates) {
        run.findings()
                .add(
                        "lines a second",
                        rates.subList(WARM_PAIRS, rates.size()),
                        new Bar.ValueAtLeast(500_000));
    }

    /** Kafka leaves its records in the page cache, and the node compacts after a load. */
    private void rest() {
        Rest.ofBroker(run.node());
        Rest.ofDisk();
    }

    private double withHadron(int round) {
        rest();
        String name = "lines-" + round;
        try (Reader reader = run.source(name, "source: directory, config: {path: a}")) {
            return linesPerSecond(() -> {
                int lines = 0;
                for (; lines < 10_000; lines++) {
                    WorkerRun.next(reader);
                }
                return lines;
            });
        } finally {
            run.delete("Connector", name);
            run.delete("Stream", name);
        }
    }

    /** The time starts with the first lines, so the start of the connector does not count. */
    private static double linesPerSecond(LongSupplier arrivals) {
        long first = arrivals.getAsLong();
        long began = System.nanoTime();
        long lines = first;
        while (lines < LINES) {
            lines += arrivals.getAsLong();
        }
        return (lines - first) * 1e9 / (System.nanoTime() - began);
    }

    private double takeoverMs(ConnectCluster connect) throws IOException {
        connect.addWorker();
        connect.read("killed", file);
        long lines = connect.arrivals();
        connect.killWorkerOf("killed");
        long longest = 0;
        while (lines < LINES) {
            long began = System.nanoTime();
            lines += connect.arrivals();
            longest = Math.max(longest, System.nanoTime() - began);
        }
        return longest / 1e6;
    }
}
