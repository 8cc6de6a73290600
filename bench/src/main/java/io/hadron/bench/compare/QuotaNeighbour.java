package io.hadron.bench.compare;

import io.hadron.bench.load.AccessOptions;
import io.hadron.bench.load.AckMode;
import io.hadron.bench.load.HadronDriver;
import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.PayloadKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/**
 * Measures a publisher's latency beside another one that offers its quota, or ten times as much.
 */
record QuotaNeighbour(AccessRun run) {
    private static final int QUOTA_MIB = 10;
    private static final int RECORD_BYTES = 1024;

    /** The quota counts the framing of records too, so this rate stays just below it. */
    private static final int QUOTA_RECORDS = QUOTA_MIB * 1_000;

    /** Long enough to spend the second that a caller can save up. */
    private static final int LEAD_MS = 700;

    void measure() {
        try (SecuredNode node = SecuredNode.start(run, !run.settings().noSync);
                HadronDriver limited = limitedClient(node)) {
            List<String> neighbour = List.of("--token", node.publisher("neighbour", ""));
            List<Double> at = new ArrayList<>();
            List<Double> above = new ArrayList<>();
            run.pairs(
                            run.latency("quota", new Bar.RatioAtMost(1.2)),
                            new Variant(
                                    "at quota",
                                    node.broker(),
                                    neighbour,
                                    () -> offer(limited, QUOTA_RECORDS, at)),
                            new Variant(
                                    "tenfold",
                                    node.broker(),
                                    neighbour,
                                    () -> offer(limited, 10 * QUOTA_RECORDS, above)))
                    .report(run.findings());
            report("at quota", at);
            report("tenfold", above);
        }
    }

    /** A limited client that fails or stalls would make its neighbour look good. */
    private void report(String variant, List<Double> shares) {
        run.findings()
                .add(
                        "quota: used share of the quota, " + variant,
                        shares.reversed().subList(0, run.settings().pairs),
                        new Bar.ValueAtLeast(0.9));
    }

    /**
     * Starts to publish. The returned action stops, and adds the used share of the quota to the
     * list.
     */
    private static Runnable offer(HadronDriver driver, int rate, List<Double> shares) {
        SteadyLoad load = new SteadyLoad(driver, RECORD_BYTES, rate);
        load.start();
        Pause.ms(LEAD_MS);
        long before = load.confirmed();
        long begin = System.nanoTime();
        return () -> {
            double seconds = (System.nanoTime() - begin) / 1e9;
            shares.add((double) (load.confirmed() - before) / seconds / QUOTA_RECORDS);
            load.close();
        };
    }

    private static HadronDriver limitedClient(SecuredNode node) {
        String token = node.publisher("limited", "quota: {publish: " + QUOTA_MIB + "MiB}");
        LoadSpec spec =
                new LoadSpec(
                        new LoadSpec.Target(node.broker().url(), "bench-limited", 6, 1, Map.of()),
                        new LoadSpec.Work(
                                1,
                                RECORD_BYTES,
                                PayloadKind.RANDOM,
                                0,
                                Duration.ofSeconds(1),
                                0,
                                false),
                        new LoadSpec.Batching(
                                64 << 10, Duration.ofMillis(5), QUOTA_MIB << 20, "none", "all"),
                        new LoadSpec.Consumption(AckMode.BATCH, "", 1, 1));
        return new HadronDriver(
                spec, CommandLine.populateCommand(new AccessOptions(), "--token", token));
    }
}
