package io.hadron.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Reader;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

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
            reportRates(rates(List.of(this::withHadron)).getFirst());
        }
    }

    void against(ConnectCluster connect) throws IOException {
        Findings findings = run.findings();
        List<List<Double>> both;
        try (Child worker = run.worker("w", 2)) {
            Child peer = connect.addWorker();
            Pause.ms(5_000);
            reportIdle(worker);
            findings.add("idle worker, MiB, Connect", List.of(ProcessStat.residentMib(peer.pid())));
            both = rates(List.of(this::withHadron, name -> withConnect(connect, name)));
        }
        reportRates(both.getFirst());
        findings.add("lines a second, Connect", both.getLast());
        findings.add(
                "lines a second, ratio",
                Rounds.paired(both.getFirst(), both.getLast(), (ours, theirs) -> ours / theirs),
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
        run.findings().add("lines a second", rates, new Bar.ValueAtLeast(500_000));
    }

    private interface LineSource {
        double rate(String connector) throws IOException;
    }

    private List<List<Double>> rates(List<LineSource> sides) throws IOException {
        return Rounds.alternating(WARM_PAIRS, run.rounds())
                .run(
                        sides,
                        (side, pair) -> {
                            // Kafka leaves dirty pages, and the node compacts after a load.
                            Rest.ofBroker(run.node());
                            Rest.ofDisk();
                            return side.rate("lines-" + (WARM_PAIRS + pair));
                        });
    }

    private double withConnect(ConnectCluster connect, String name) throws IOException {
        connect.read(name, file);
        double rate = linesPerSecond(connect::arrivals);
        connect.delete(name);
        return rate;
    }

    private double withHadron(String name) {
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
