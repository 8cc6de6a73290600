package io.hadron.bench.compare;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The settings and results of one part of {@code bench access} or {@code bench http}.
 *
 * @param script the script {@code hadron}
 * @param dir the part's own directory
 */
record AccessRun(
        AccessSettings settings, Path script, Path dir, WarmPages memory, Findings findings) {
    private static final int RATE = 5_000;

    /** Starts a single node, with these environment variables. */
    Broker start(String name, boolean fsync, Map<String, String> variables) {
        return new HadronLauncher(script, "", 1, variables)
                .start(Directories.fresh(dir, name), fsync);
    }

    Step latency(String id, Bar bar) {
        return produce(
                id,
                Metric.P99_MS,
                bar,
                "--rate %d --records %d --warmup %d"
                        .formatted(RATE, RATE * settings.seconds, RATE * 2));
    }

    /** Two records do not fit into a batch, so each is a request. */
    Step requests(String id) {
        return produce(
                id,
                Metric.RECORDS_PER_SECOND,
                new Bar.None(),
                "--record-size 600 --batch-size 1KiB --buffer 2MiB --records %d --warmup 2000"
                        .formatted(settings.records / 8));
    }

    static Step produce(String id, Metric metric, Bar bar, String options) {
        return new Step(id, id, metric, bar, List.of(), List.of(("produce " + options).split(" ")));
    }

    Pairs pairs(Step step, Variant base, Variant other) {
        return pairs(new HadronLauncher(script, "", 1), step, base, other);
    }

    Pairs pairs(Launcher launcher, Step step, Variant base, Variant other) {
        int warm = settings.warmPairs * (launcher.side() == Side.KAFKA ? 2 : 1);
        try (LoadRunner runner = new LoadRunner(launcher, base.broker(), false, dir, memory)) {
            if (step.metric().isLatency() && warm > 0) {
                // At the fixed rate, the compilers would see too few requests.
                Pairs.run(runner::run, requests(step.id()), base, other, 1, 0);
                warm--;
            }
            return Pairs.run(runner::run, step, base, other, warm, settings.pairs);
        }
    }
}
