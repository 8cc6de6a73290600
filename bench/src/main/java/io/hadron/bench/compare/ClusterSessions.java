package io.hadron.bench.compare;

import io.hadron.bench.compare.Session.Durability;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The loads for comparisons of clusters: three replicas, acknowledged by a majority. */
final class ClusterSessions {
    private static final String AGAINST_DEFAULT = "fsync, against Kafka without";
    private static final Bar THREE_TIMES = new Bar.RatioAtLeast(3.0);
    private static final Bar HALF_MORE = new Bar.RatioAtLeast(1.5);
    private static final Bar EQUAL = new Bar.RatioAtLeast(1.0);
    private static final Bar SAME_LATENCY = new Bar.RatioAtMost(1.0);
    private static final Bar ONE_BY_ONE_MS = new Bar.ValueAtMost(0.75);

    private final boolean quick;

    private ClusterSessions(boolean quick) {
        this.quick = quick;
    }

    /**
     * Returns the sessions that contain the wanted steps.
     *
     * @param quick whether to use smaller loads
     * @param wanted selects steps by id
     */
    static List<Session> of(boolean quick, Predicate<String> wanted) {
        ClusterSessions sizes = new ClusterSessions(quick);
        return Sessions.chosen(
                List.of(
                        new Session(
                                "produce-always-fsync",
                                Durability.BOTH,
                                sizes.produce("always-fsync", "fsync on both sides", THREE_TIMES)),
                        sizes.againstDefault("64KiB", 2.0),
                        sizes.againstDefault("512KiB", 2.5),
                        new Session(
                                "produce-always-lz4", Durability.ALL_BUT_KAFKA, sizes.compressed()),
                        new Session(
                                "produce-os",
                                Durability.NEITHER,
                                sizes.produce("os", "ack from the page cache", HALF_MORE).stream()
                                        .map(step -> step.withCpu(new Bar.RatioAtMost(1.0)))
                                        .toList()),
                        new Session("latency", Durability.ALL_BUT_KAFKA, sizes.latency()),
                        new CommonSteps(quick).handler(),
                        new TransactionSteps(quick, true).session()),
                wanted);
    }

    /** Each batch size has its own session, so that both get a figure of the first minute. */
    private Session againstDefault(String batch, double ratio) {
        Step step =
                step(
                        "always",
                        AGAINST_DEFAULT,
                        batch,
                        new Bar.RatioAtLeast(ratio),
                        "none",
                        "random");
        return new Session(step.id(), Durability.ALL_BUT_KAFKA, List.of(step));
    }

    private List<Step> compressed() {
        List<Step> steps = new ArrayList<>();
        for (String batch : List.of("64KiB", "512KiB")) {
            steps.add(step("always-lz4", AGAINST_DEFAULT + ", lz4", batch, EQUAL, "lz4", "json"));
        }
        return steps;
    }

    private List<Step> produce(String mode, String how, Bar bar) {
        return List.of(
                step(mode, how, "64KiB", bar, "none", "random"),
                step(mode, how, "512KiB", bar, "none", "random"));
    }

    private Step step(
            String mode, String how, String batch, Bar bar, String compression, String payload) {
        return new Step(
                "produce-" + mode + "-" + batch,
                "produce, " + how + ", batches of " + batch,
                Metric.MIB_PER_SECOND,
                bar,
                List.of(),
                Sessions.produce(
                        quick ? 600_000 : 1_500_000, 200_000, batch, compression, payload));
    }

    private List<Step> latency() {
        String how = "fsync, Kafka without";
        List<Step> steps = new ArrayList<>();
        steps.add(Sessions.latency(quick, "latency", how, 5_000, SAME_LATENCY));
        steps.add(Sessions.latency(quick, "latency", how, 20_000, new Bar.RatioAtMost(0.3)));
        List<String> single =
                new ArrayList<>(Sessions.produce(20_000, 40_000, "64KiB", "none", "random"));
        single.addAll(List.of("--one-by-one", "--linger", "0ms"));
        steps.add(
                new Step(
                                "one-by-one",
                                "one record at a time, fsync, Kafka without",
                                Metric.P50_MS,
                                ONE_BY_ONE_MS,
                                List.of(),
                                single)
                        .and(Side.NATS, Metric.P50_MS, SAME_LATENCY));
        return steps;
    }
}
