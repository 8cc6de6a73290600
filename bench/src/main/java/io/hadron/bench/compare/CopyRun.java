package io.hadron.bench.compare;

import static io.hadron.bench.compare.CopyLoad.declare;
import static io.hadron.bench.load.Elapsed.secondsSince;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ObjectRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Measures links and backups between two nodes, through the commands that operators use. */
final class CopyRun implements AutoCloseable {
    private static final int ROUNDS = 3;
    private static final int ROUND_TRIP_MS = 100;
    private static final int MANY_PARTITIONS = 1_000;

    private final Broker from;
    private final Broker to;
    private final HadronClient source;
    private final HadronClient target;
    private final CopyLoad load;
    private final Path work;
    private final Findings findings;

    CopyRun(Broker from, Broker to, Path work, Findings findings) {
        this.from = from;
        this.to = to;
        this.source = HadronClient.connect(from.url());
        this.target = HadronClient.connect(to.url());
        this.load = new CopyLoad(source);
        this.work = work;
        this.findings = findings;
    }

    void near(int mib) {
        load.fill("bulk", 1, mib);
        link(from.url(), 0, mib, 100);
    }

    void far(int mib, DelayedLine line) {
        // The publisher connects first, and so keeps a connection without delay.
        load.fill("bulk", 1, mib);
        line.lengthen(Duration.ofMillis(ROUND_TRIP_MS));
        link("hadron://127.0.0.1:" + line.port(), ROUND_TRIP_MS, mib, 40);
        if (line.delayedBytes() < (long) mib << 20) {
            findings.problem("the link has bypassed the delayed line");
        }
    }

    private void link(String url, int roundTripMs, int mib, int leastRate) {
        String name = "mirror, round trip of " + roundTripMs + " ms: ";
        declare(target, "Link", "far", "url: \"" + url + "\", rate: 4GiB");
        List<Double> rates = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            long start = System.nanoTime();
            mirror("bulk");
            rates.add(mib / secondsSince(start));
            dropCopy("bulk");
        }
        findings.add(name + "MiB/s", rates, new Bar.ValueAtLeast(leastRate));
        load.fill("live", 1, 0);
        mirror("live");
        findings.add(
                name + "p99 lag at 5,000 records/s, ms",
                List.of(load.lagP99(target, "live", 10)),
                new Bar.ValueAtMost(roundTripMs + 100));
    }

    private void mirror(String stream) {
        long end = CopyLoad.end(source, stream);
        declare(target, "Stream", stream, "mirror: {link: far}");
        for (long start = System.nanoTime(); CopyLoad.end(target, stream) < end; Pause.ms(50)) {
            if (secondsSince(start) > 600) {
                throw new IllegalStateException("the mirror has not caught up within ten minutes");
            }
        }
    }

    private void dropCopy(String stream) {
        target.admin().delete(List.of(new ObjectRef("Stream", "default", stream)), true);
    }

    void backup(int mib) {
        load.fill("bulk", 4, mib);
        Map<String, List<Double>> rates = new TreeMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            String folder = Directories.fresh(work, "backup").toString();
            for (String verb : List.of("run", "verify", "restore")) {
                double seconds = hadron(verb.equals("run") ? from : to, "backup", verb, folder);
                rates.computeIfAbsent(verb, _ -> new ArrayList<>()).add(mib / seconds);
            }
            if (CopyLoad.end(target, "bulk") < CopyLoad.end(source, "bulk")) {
                findings.problem("the restored stream is too short");
            }
            dropCopy("bulk");
        }
        rates.forEach((verb, values) ->
                findings.add("backup " + verb + ": MiB/s", values, new Bar.ValueAtLeast(100)));
    }

    void partitions() {
        load.fill("wide", MANY_PARTITIONS, 20);
        declare(source, "Group", "workers", "stream: wide");
        load.longestTransaction("wide", () -> Pause.ms(5_000));
        List<Double> pauses = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            pauses.add(
                    load.longestTransaction(
                            "wide",
                            () -> hadron(from, "backup", "run", work.resolve("wide").toString())));
        }
        findings.add(
                "1,000 partitions: longest transaction during a backup, ms",
                pauses,
                new Bar.ValueAtMost(500));

        declare(target, "Link", "far", "url: \"" + from.url() + "\"");
        mirror("wide");
        declare(target, "Group", "workers", "stream: wide, mirror: true");
        Pause.ms(10_000);
        double busy = from.cpuSeconds() + to.cpuSeconds();
        Pause.ms(10_000);
        findings.add(
                "1,000 partitions: both nodes with an idle link, % of a core",
                List.of((from.cpuSeconds() + to.cpuSeconds() - busy) * 10));
        findings.add(
                "1,000 partitions: link promote, s",
                List.of(hadron(to, "link", "promote", "far")),
                new Bar.ValueAtMost(5));
    }

    /** Returns the seconds of a command, with the start of its JVM. */
    private double hadron(Broker broker, String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        command.addFirst(HadronLauncher.script().toString());
        long start = System.nanoTime();
        try (Child child =
                Child.start(
                        command,
                        Map.of("HADRON_URL", broker.url(), "HADRON_JVM_OPTS", "-Xmx256m"),
                        work.resolve("commands.log"))) {
            child.succeed();
        }
        return secondsSince(start);
    }

    @Override
    public void close() {
        source.close();
        target.close();
    }
}
