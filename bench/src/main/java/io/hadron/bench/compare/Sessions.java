package io.hadron.bench.compare;

import io.hadron.bench.compare.Session.Durability;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The loads for comparisons of single brokers. */
final class Sessions {
    private static final Bar TWICE = new Bar.RatioAtLeast(2.0);
    private static final Bar THREE_TIMES = new Bar.RatioAtLeast(3.0);
    private static final Bar EQUAL = new Bar.RatioAtLeast(1.0);
    private static final Bar MOST = new Bar.RatioAtLeast(0.8);
    private static final Bar HALF_LATENCY = new Bar.RatioAtMost(0.5);
    private static final Bar SAME_LATENCY = new Bar.RatioAtMost(1.0);
    private static final Bar CPU = new Bar.RatioAtMost(1.5);
    private static final List<String> NO_FILLER = List.of();

    /** The condition for the CPU time of brokers at the lower of the two fixed rates. */
    private static final Bar LESS_CPU = new Bar.RatioAtMost(0.8);

    private final boolean quick;

    private Sessions(boolean quick) {
        this.quick = quick;
    }

    /**
     * Returns the sessions that contain the wanted steps.
     *
     * @param quick whether to use smaller loads
     * @param wanted selects steps by id
     */
    static List<Session> of(boolean quick, Predicate<String> wanted) {
        Sessions sizes = new Sessions(quick);
        CommonSteps common = new CommonSteps(quick);
        List<Session> all =
                List.of(
                        sizes.produceAlways("64KiB"),
                        sizes.produceAlways("512KiB"),
                        new Session(
                                "produce-os",
                                Durability.NEITHER,
                                sizes.produceOs("none", "random")),
                        new Session(
                                "produce-os-lz4",
                                Durability.NEITHER,
                                sizes.produceOs("lz4", "json")),
                        new Session(
                                "latency-always",
                                Durability.BOTH,
                                sizes.latency("always", HALF_LATENCY)),
                        new Session(
                                "latency-os",
                                Durability.NEITHER,
                                sizes.latency("os", SAME_LATENCY)),
                        new Session("consume", Durability.NEITHER, sizes.consume()),
                        common.handler(),
                        common.smallRequests(),
                        common.idleConnections(),
                        new TransactionSteps(quick, false).session());
        return chosen(all, wanted);
    }

    /** Removes unwanted steps, and sessions without steps. */
    static List<Session> chosen(List<Session> all, Predicate<String> wanted) {
        return all.stream()
                .map(session -> session.only(wanted))
                .filter(session -> !session.steps().isEmpty())
                .toList();
    }

    private Session produceAlways(String batch) {
        Step step =
                new Step(
                        "produce-always-" + batch,
                        "produce, fsync before ack, batches of " + batch,
                        Metric.MIB_PER_SECOND,
                        THREE_TIMES,
                        NO_FILLER,
                        produce(quick ? 1_000_000 : 2_000_000, 400_000, batch, "none", "random"));
        return new Session(step.id(), Durability.BOTH, List.of(step));
    }

    private List<Step> produceOs(String compression, String payload) {
        long records = quick ? 2_000_000 : 4_000_000;
        List<Step> steps = new ArrayList<>();
        for (String batch : List.of("64KiB", "512KiB")) {
            Step step =
                    new Step(
                                    "produce-os-" + compression + "-" + batch,
                                    "produce, ack from the page cache, "
                                            + (compression.equals("none")
                                                    ? "no compression"
                                                    : compression)
                                            + ", batches of "
                                            + batch,
                                    Metric.MIB_PER_SECOND,
                                    EQUAL,
                                    NO_FILLER,
                                    produce(records, 1_000_000, batch, compression, payload))
                            .withCpu(CPU);
            boolean withRabbit = compression.equals("none") && batch.equals("64KiB");
            steps.add(
                    withRabbit
                            ? step.and(Side.RABBITMQ, Metric.MIB_PER_SECOND, new Bar.None())
                            : step);
        }
        return steps;
    }

    private List<Step> latency(String mode, Bar bar) {
        return Stream.of(5_000, 20_000)
                .map(rate -> latency(quick, "latency-" + mode, mode, rate, bar))
                .toList();
    }

    static Step latency(boolean quick, String id, String how, int rate, Bar bar) {
        List<String> arguments =
                new ArrayList<>(
                        produce(rate * (quick ? 10L : 20L), rate * 5L, "64KiB", "none", "random"));
        arguments.addAll(List.of("--rate", Integer.toString(rate)));
        String title = "p99 ack latency at " + rate + " records/s, " + how;
        return new Step(id + "-" + rate, title, Metric.P99_MS, bar, NO_FILLER, arguments)
                .withCpu(rate == 5_000 ? LESS_CPU : new Bar.None());
    }

    private List<Step> consume() {
        return List.of(
                consume(
                                "consume-batch",
                                "consume by a group, batch acks",
                                Metric.MIB_PER_SECOND,
                                MOST,
                                quick ? 1_000_000 : 2_000_000)
                        .and(Side.RABBITMQ, Metric.MIB_PER_SECOND, EQUAL),
                consume(
                        "consume-each",
                        "consume, per-message acks (Kafka: share consumer)",
                        Metric.RECORDS_PER_SECOND,
                        TWICE,
                        quick ? 500_000 : 1_000_000));
    }

    private static Step consume(String id, String title, Metric metric, Bar bar, long records) {
        List<String> filler = new ArrayList<>(produce(records, 0, "64KiB", "none", "random"));
        filler.remove("--verify");
        String count = Long.toString(records);
        return new Step(
                id,
                title,
                metric,
                bar,
                filler,
                List.of(
                        "consume",
                        "--records",
                        count,
                        "--warmup",
                        count,
                        "--ack",
                        id.substring("consume-".length())));
    }

    static List<String> produce(
            long records, long warmup, String batch, String compression, String payload) {
        return List.of(
                "produce",
                "--verify",
                "--records",
                Long.toString(records),
                "--warmup",
                Long.toString(warmup),
                "--batch-size",
                batch,
                "--compression",
                compression,
                "--payload",
                payload);
    }
}
