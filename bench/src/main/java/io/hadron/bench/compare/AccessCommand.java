package io.hadron.bench.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code hadron bench access}. */
@Command(
        name = "access",
        mixinStandardHelpOptions = true,
        description = {
            "Measures the cost of TLS, rights, tokens and quotas. Starts its own brokers.",
            "Exits with 0 if all conditions (bars) are met and no load was disturbed."
        })
public final class AccessCommand extends PartsCommand {
    enum Part {
        TLS,
        KAFKA,
        LATENCY,
        RIGHTS,
        QUOTA,
        TOKENS
    }

    @Option(
            names = "--only",
            split = ",",
            description = "Run only these parts: tls, kafka, latency, rights, quota, tokens.")
    List<Part> only = new ArrayList<>();

    @Option(
            names = "--work-dir",
            description =
                    "Directory for data, with at least 15 GB of free space (default: a temporary directory).")
    @Nullable Path workDir;

    @Option(names = "--cold-pages", description = "Do not touch the free memory before loads.")
    boolean coldPages;

    @Mixin AccessSettings settings = new AccessSettings();

    private final Path home = Path.of(System.getProperty("hadron.home", "."));
    private final Map<Part, Double> tlsRatios = new EnumMap<>(Part.class);

    @Override
    public Integer call() throws IOException {
        settings.check(spec.commandLine());
        return judge(workDir, this::measure);
    }

    private void measure(Path work, Findings findings) throws IOException {
        Path script = HadronLauncher.script();
        try (WarmPages memory = WarmPages.in(work, !coldPages)) {
            for (Part part : only.isEmpty() ? List.of(Part.values()) : only) {
                String name = part.name().toLowerCase(Locale.ROOT);
                System.err.println("  " + name + ": starting");
                try {
                    measure(
                            part,
                            new AccessRun(
                                    settings,
                                    script,
                                    Directories.fresh(work, "part"),
                                    memory,
                                    findings));
                } catch (IOException | RuntimeException e) {
                    findings.problem(name + " has failed: " + e);
                }
            }
            if (memory.isLost()) {
                findings.problem("this machine drops its page cache; use --cold-pages");
            }
        }
        Double hadron = tlsRatios.get(Part.TLS);
        Double kafka = tlsRatios.get(Part.KAFKA);
        if (hadron != null && kafka != null) {
            findings.add(
                    "tls: Hadron's ratio divided by Kafka's",
                    List.of(hadron / kafka),
                    new Bar.RatioAtLeast(1));
        }
    }

    private void measure(Part part, AccessRun run) throws IOException {
        switch (part) {
            case TLS -> tlsRatios.put(part, new TlsCost(run).throughput());
            case KAFKA ->
                    tlsRatios.put(
                            part, new TlsCost(run).throughput(KafkaLauncher.resolve(home, 1)));
            case LATENCY -> new TlsCost(run).latency();
            case RIGHTS -> new RightsCost(run).measure();
            case QUOTA -> new QuotaNeighbour(run).measure();
            case TOKENS -> new ManyTokens(run).measure();
        }
    }
}
