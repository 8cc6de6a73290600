package io.hadron.bench.feature;

import io.hadron.bench.compare.Rounds;
import io.hadron.bench.compare.Samples;
import io.hadron.bench.load.AccessOptions;
import io.hadron.bench.output.FormOption;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs some variants of a load in turns, and prints their median rates relative to a baseline. */
public abstract class FeatureCommand implements Callable<Integer> {
    @Mixin private FormOption output = new FormOption();

    @Option(
            names = "--url",
            description = "The node (${DEFAULT-VALUE}).",
            defaultValue = "${env:HADRON_URL:-hadron://localhost:7400}")
    private String url = "";

    @Mixin private AccessOptions access = new AccessOptions();

    @Option(
            names = "--rounds",
            description = "Measured rounds, after one to warm up (${DEFAULT-VALUE}).")
    private int rounds = 5;

    /** The records a second of one variant, as JSON shows them. */
    record Rate(String variant, double recordsPerSecond, double min, double max, double relative) {}

    /** Returns the names of the variants. The first is the baseline. */
    abstract List<String> variants();

    /** Runs one variant on a new stream of this name, and returns its records a second. */
    abstract double run(HadronClient client, String variant, String stream)
            throws InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
        if (rounds < 1) {
            throw new IllegalArgumentException("--rounds must be at least 1");
        }
        // The order changes, since a variant inherits the clean-up of the one before it.
        Rounds turns = new Rounds(1, rounds, Rounds.Order.ROTATING);
        try (HadronClient client = access.connect(url)) {
            print(variants(), turns.run(variants(), (variant, _) -> measure(client, variant)));
        }
        return 0;
    }

    /** Prints the median of each variant. */
    void print(List<String> variants, List<List<Double>> rates) {
        double baseline = new Samples(rates.getFirst()).middle();
        List<Rate> results = new ArrayList<>();
        for (int i = 0; i < variants.size(); i++) {
            Samples all = new Samples(rates.get(i));
            double relative = all.middle() / baseline;
            results.add(new Rate(variants.get(i), all.middle(), all.min(), all.max(), relative));
            output.printf(
                    "%-12s %,10.0f records/s  (%,.0f to %,.0f)  %.2f x%n",
                    variants.get(i), all.middle(), all.min(), all.max(), relative);
        }
        output.json(Map.of("variants", results));
    }

    private double measure(HadronClient client, String variant) throws InterruptedException {
        String name = "bench-" + Long.toString(System.nanoTime(), Character.MAX_RADIX);
        double rate = run(client, variant, name);
        List<ObjectRef> made = new ArrayList<>(List.of(new ObjectRef("Stream", "default", name)));
        client.admin().get("Group", "default", name).forEach(group -> made.add(group.ref()));
        client.admin().delete(made, true);
        return rate;
    }
}
