package io.hadron.bench.compare;

import java.util.List;
import java.util.Locale;

/** The steps that single brokers and clusters have in common. */
record CommonSteps(boolean quick) {
    private static final Bar SAME_LATENCY = new Bar.RatioAtMost(1.0);
    private static final int HANDLER_RATE = 3_300;

    /** Kafka keeps its default and does not sync, as in most installations. */
    Session handler() {
        return new Session(
                "handler",
                Session.Durability.ALL_BUT_KAFKA,
                List.of(
                        handler("plain", "plain consumer", "--ack batch", SAME_LATENCY),
                        handler("share", "share consumer", "--ack each", new Bar.None()),
                        handler(
                                "no-linger",
                                "plain consumer, linger 0",
                                "--linger 0ms",
                                new Bar.None())));
    }

    private Step handler(String id, String variant, String options, Bar bar) {
        return new Step(
                        "handler-" + id,
                        String.format(
                                Locale.ROOT,
                                "publish to handler at %,d records/s, fsync, Kafka without (%s)",
                                HANDLER_RATE,
                                variant),
                        Metric.P50_MS,
                        bar,
                        List.of(),
                        words("e2e " + options + paced(HANDLER_RATE)))
                .and(Side.KAFKA, Metric.P99_MS, bar);
    }

    Session smallRequests() {
        return new Session(
                "small",
                Session.Durability.BOTH,
                List.of(small(32, new Bar.RatioAtLeast(2.0)), small(500, new Bar.None())));
    }

    private Step small(int clients, Bar bar) {
        int records = quick ? 600_000 : 1_500_000;
        return new Step(
                "small-" + clients,
                "requests of 10 records, fsync on both sides: " + clients + " clients",
                Metric.RECORDS_PER_SECOND,
                bar,
                List.of(),
                words(
                        "transact --unit plain --each 10 --clients "
                                + clients
                                + " --records "
                                + records
                                + " --warmup "
                                + records / 2
                                + " --time-limit "
                                + (quick ? "6s" : "20s")));
    }

    Session idleConnections() {
        return new Session(
                "connections",
                Session.Durability.ALL_BUT_KAFKA,
                List.of(
                        new Step(
                                "connections",
                                "ack latency at 1,000 records/s beside 10,000 idle connections",
                                Metric.P99_MS,
                                new Bar.None(),
                                List.of(),
                                words(
                                        "produce --verify --idle-connections 10000"
                                                + paced(1_000)))));
    }

    private String paced(int rate) {
        return " --rate "
                + rate
                + " --records "
                + rate * (quick ? 10 : 20)
                + " --warmup "
                + rate * 5;
    }

    private static List<String> words(String line) {
        return List.of(line.split(" "));
    }
}
