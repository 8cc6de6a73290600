package io.hadron.bench.compare;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs Kafka's Java client against Kafka and Hadron, both with fsync. A second Hadron node gets the
 * same loads from Hadron's client. The three brokers stay up, and their loads take turns.
 */
final class KafkaClientComparison implements AutoCloseable {
    private final Comparison.Settings settings;
    private final Findings findings;
    private final WarmPages memory;
    private final Map<Variant, LoadRunner> runners = new HashMap<>();
    private final List<Broker> brokers = new ArrayList<>();

    KafkaClientComparison(Comparison.Settings settings, Findings findings) {
        this.settings = settings;
        this.findings = findings;
        this.memory = WarmPages.in(settings.work(), settings.warmPages());
    }

    void run(Path script, KafkaLauncher launcher, List<Step> steps, int warmRounds) {
        Variant kafka = start("Kafka", launcher);
        Variant listener = start("Hadron", new ListenerLauncher(script, launcher));
        Variant own = start("native", new HadronLauncher(script, "", 1));
        for (Step step : steps) {
            if (settings.patienceSeconds() > 0) {
                Rest.ofMachine(settings.patienceSeconds());
            }
            boolean withNative = !(step.cpu() instanceof Bar.None);
            // The listener is in the middle, so each of its loads has both partners as neighbours.
            List<Variant> variants =
                    withNative ? List.of(kafka, listener, own) : List.of(kafka, listener);
            try {
                List<Pairs.Loads> loads =
                        Pairs.inTurns(this::load, step, variants, warmRounds, settings.rounds());
                new Pairs(step, loads.get(0), loads.get(1)).report(findings);
                if (withNative) {
                    new Pairs(step, loads.get(2), loads.get(1)).reportCpu(findings);
                }
            } catch (RuntimeException e) {
                findings.problem(step.id() + " has failed: " + e.getMessage());
            }
        }
        if (memory.isLost()) {
            findings.problem("this machine drops its page cache; use --cold-pages");
        }
    }

    private Variant start(String name, Launcher launcher) {
        System.err.println("  " + name + ": starting " + launcher.version());
        Path dir = Directories.fresh(settings.work(), name);
        Broker broker = launcher.start(dir, true);
        brokers.add(broker);
        Variant variant = new Variant(name, broker);
        runners.put(variant, new LoadRunner(launcher, broker, true, dir, memory));
        return variant;
    }

    private Measurement load(Step step, Variant variant) {
        return Objects.requireNonNull(runners.get(variant)).run(step, variant);
    }

    @Override
    public void close() {
        runners.values().forEach(LoadRunner::close);
        brokers.forEach(Broker::close);
        memory.close();
    }
}
