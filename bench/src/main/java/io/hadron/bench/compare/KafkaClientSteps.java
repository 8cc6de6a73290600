package io.hadron.bench.compare;

import java.util.List;

/**
 * The loads of {@code compare --client kafka}. A step with a bar for CPU time also runs on the
 * native path.
 */
record KafkaClientSteps(int records, int seconds) {
    private static final Bar NEAR_NATIVE = new Bar.ValueAtMost(1.15);
    private static final int RATE = 5_000;

    /** The latency comes last, when the transactions have warmed up the path of small requests. */
    List<Step> all() {
        return List.of(produce("64KiB"), produce("512KiB"), consume(), transactions(), latency());
    }

    private Step produce(String batch) {
        return step(
                        "produce-" + batch,
                        Metric.MIB_PER_SECOND,
                        new Bar.RatioAtLeast(1.5),
                        List.of(),
                        "produce --verify --batch-size "
                                + batch
                                + " --records "
                                + records()
                                + " --warmup "
                                + records() / 2)
                .withCpu(NEAR_NATIVE);
    }

    private Step consume() {
        int count = 2 * records;
        return step(
                        "consume",
                        Metric.MIB_PER_SECOND,
                        new Bar.RatioAtLeast(0.9),
                        List.of("produce", "--records", Integer.toString(count)),
                        "consume --ack batch --records " + count + " --warmup " + count)
                .withCpu(NEAR_NATIVE);
    }

    private Step transactions() {
        int count = 4_000 * seconds;
        return step(
                "tx-move-32",
                Metric.RECORDS_PER_SECOND,
                new Bar.RatioAtLeast(2),
                List.of(),
                "transact --clients 32 --records "
                        + count
                        + " --warmup "
                        + count
                        + " --time-limit "
                        + seconds()
                        + "s");
    }

    private Step latency() {
        return step(
                "latency-" + RATE,
                Metric.P99_MS,
                new Bar.RatioAtMost(1),
                List.of(),
                "produce --verify --rate "
                        + RATE
                        + " --records "
                        + RATE * seconds()
                        + " --warmup "
                        + 2 * RATE);
    }

    private static Step step(String id, Metric metric, Bar bar, List<String> filler, String line) {
        return new Step(id, id, metric, bar, filler, List.of(line.split(" ")));
    }
}
