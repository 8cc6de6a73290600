package io.hadron.bench.feature;

import io.hadron.bench.load.AccessOptions;
import io.hadron.bench.load.Latency;
import io.hadron.bench.load.PipelineLoad;
import io.hadron.bench.output.FormOption;
import io.hadron.client.HadronClient;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The throughput of a pipeline at saturation, and the latency of its stages at a fixed rate. */
@Command(
        name = "pipeline",
        mixinStandardHelpOptions = true,
        description =
                "Runs a chain of three stages with 1 KiB events and outputs: at saturation, then at a fixed rate.")
public final class PipelineCommand implements Callable<Integer> {
    @Mixin private FormOption output = new FormOption();

    @Option(
            names = "--url",
            description = "The node (${DEFAULT-VALUE}).",
            defaultValue = "${env:HADRON_URL:-hadron://localhost:7400}")
    private String url = "";

    @Mixin private AccessOptions access = new AccessOptions();

    @Option(names = "--warm-up", description = "Seconds to warm up (${DEFAULT-VALUE}).")
    private int warmUp = 25;

    @Option(names = "--seconds", description = "Time of each measurement (${DEFAULT-VALUE}).")
    private int seconds = 15;

    @Option(
            names = "--rate",
            description =
                    "Stage completions a second while latency is measured (${DEFAULT-VALUE}).")
    private int rate = 2_500;

    @Option(names = "--partitions", description = "Partitions of each stream (${DEFAULT-VALUE}).")
    private int partitions = 1;

    @Option(names = "--replicas", description = "Replicas of each stream (${DEFAULT-VALUE}).")
    private int replicas = 1;

    @Option(
            names = "--in-flight",
            description = "Handlers of each stage that run at the same time (${DEFAULT-VALUE}).")
    private int inFlight = 64;

    @Option(names = "--open", description = "Open instances at saturation (${DEFAULT-VALUE}).")
    private int open = 2_000;

    /**
     * The result as JSON shows it. Rates are stage completions a second, latencies milliseconds.
     */
    record Outcome(
            double saturationPerSecond,
            PipelineLoad.Result fixedRate,
            long verifiedInstances,
            long repeatedCalls) {}

    @Override
    public Integer call() throws InterruptedException {
        if (warmUp < 0 || seconds < 1 || rate < 1 || open < 1 || inFlight < 1 || inFlight > 4_096) {
            throw new IllegalArgumentException(
                    "--seconds, --rate and --open must be at least 1, --warm-up at least 0,"
                            + " and --in-flight 1 to 4,096");
        }
        try (HadronClient client = access.connect(url);
                PipelineLoad load = new PipelineLoad(client, partitions, replicas, inFlight)) {
            output.printf(
                    "settings    partitions %d, replicas %d, in flight %d%n",
                    partitions, replicas, inFlight);
            // Small batches take other paths than large ones, so both loads warm up.
            Duration fifth = Duration.ofSeconds(warmUp).dividedBy(5);
            load.saturate(fifth.multipliedBy(4), open);
            load.pace(fifth, rate);
            Duration time = Duration.ofSeconds(seconds);
            double saturated = load.saturate(time, open).perSecond();
            output.printf("saturation  %,.0f stage completions/s%n", saturated);
            PipelineLoad.Result paced = load.pace(time, rate);
            output.printf(
                    "fixed rate  %,.0f stage completions/s of %,d wanted%n",
                    paced.perSecond(), rate);
            output.printf("  stage     %s%n", text(paced.stage()));
            output.printf("  instance  %s%n", text(paced.instance()));
            long verified = load.verify();
            output.printf(
                    "verified    %,d instances with one output for each stage; %,d repeated calls%n",
                    verified, load.repeatedCalls());
            output.json(new Outcome(saturated, paced, verified, load.repeatedCalls()));
        }
        return 0;
    }

    private static String text(Latency ms) {
        return String.format(
                Locale.ROOT, "p50 %.2f ms, p99 %.2f ms, max %.2f ms", ms.p50(), ms.p99(), ms.max());
    }
}
