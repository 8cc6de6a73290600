package io.hadron.bench.compare;

import static io.hadron.bench.load.Elapsed.secondsSince;

import io.hadron.client.HadronClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code hadron bench compaction}. */
@Command(
        name = "compaction",
        mixinStandardHelpOptions = true,
        description = {
            "Fills a stream, turns key compaction on, and measures time, disk use and the latency of another stream.",
            "Starts its own node with a heap of 256 MiB. Exits with 0 if all conditions (bars) are met."
        })
public final class CompactionCommand extends PartsCommand {
    private static final double MIB = 1 << 20;
    private static final int MOST_STORE_MIB = 400;

    enum Part {
        SPACE,
        KEYS
    }

    @Option(names = "--only", split = ",", description = "Run only these parts: space, keys.")
    List<Part> only = new ArrayList<>();

    @Option(
            names = "--mib",
            description =
                    "Part space: MiB of records of 1 KiB over 100,000 keys (${DEFAULT-VALUE}).")
    int mib = 10 << 10;

    @Option(
            names = "--keys",
            description = "Part keys: number of keys, with small records (${DEFAULT-VALUE}).")
    int keys = 20_000_000;

    @Option(
            names = "--seconds",
            description =
                    "Time for the latency without compaction, and for its warm-up (${DEFAULT-VALUE}).")
    int seconds = 30;

    @Option(
            names = "--work-dir",
            description =
                    "Directory for data, with at least 15 GB of free space (default: a temporary directory).")
    @Nullable Path workDir;

    @Override
    public Integer call() throws IOException {
        if (mib < 1 || mib > 1 << 20 || keys < 1 || keys > 1 << 30 || seconds < 1) {
            throw new IllegalArgumentException(
                    "--mib must be 1 to 2^20, --keys 1 to 2^30, and --seconds at least 1");
        }
        return judge(workDir, this::measure);
    }

    private void measure(Path work, Findings findings) {
        Path script = HadronLauncher.script();
        // The reserve is a file without data.
        Launcher launcher =
                new HadronLauncher(
                        script,
                        ", reserve: 0B, retentionInterval: 1s",
                        1,
                        Map.of("HADRON_HEAP", "-Xmx256m"));
        for (Part part : only.isEmpty() ? List.of(Part.values()) : only) {
            try (Broker broker = launcher.start(Directories.fresh(work, "part"), true);
                    HadronClient client = HadronClient.connect(broker.url())) {
                switch (part) {
                    case SPACE -> space(broker, new CompactionLoad(client, 100_000), findings);
                    case KEYS -> keys(broker, new CompactionLoad(client, keys), findings);
                }
            }
        }
    }

    private void space(Broker broker, CompactionLoad load, Findings findings) {
        load.fill(mib << 10, 1024);
        findings.add("space: files before, MiB", List.of(Directories.bytes(broker.data()) / MIB));
        load.p99While(() -> Pause.ms(seconds * 1_000L));
        double quiet = load.p99While(() -> Pause.ms(seconds * 1_000L));
        long start = System.nanoTime();
        double busy = load.p99While(load::compact);
        findings.add("space: until the log is clean, s", List.of(secondsSince(start)));
        load.deleteProbe();
        long cleaned = System.nanoTime();
        while (Directories.bytes(broker.data()) > MOST_STORE_MIB * MIB
                && secondsSince(cleaned) < 180) {
            Pause.ms(250);
        }
        findings.add(
                "space: until the files have shrunk, s",
                List.of(secondsSince(start)),
                new Bar.ValueAtMost(600));
        findings.add(
                "space: files after, MiB",
                List.of(Directories.bytes(broker.data()) / MIB),
                new Bar.ValueAtMost(MOST_STORE_MIB));
        findings.add("space: p99 at 5,000 records/s without compaction, ms", List.of(quiet));
        findings.add("space: p99 during compaction, ms", List.of(busy));
        findings.add("space: their ratio", List.of(busy / quiet), new Bar.RatioAtMost(2));
        load.verify(findings);
    }

    private void keys(Broker broker, CompactionLoad load, Findings findings) {
        load.fill(keys + keys / 4, 16);
        long start = System.nanoTime();
        load.compact();
        findings.add("keys: until the log is clean, s", List.of(secondsSince(start)));
        findings.add("keys: resident memory afterwards, MiB", List.of(broker.residentMib()));
        load.verify(findings);
    }
}
