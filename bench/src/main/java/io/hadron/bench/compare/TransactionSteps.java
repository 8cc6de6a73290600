package io.hadron.bench.compare;

import java.util.ArrayList;
import java.util.List;

/** The measurements of transactions, with fsync on both sides. */
record TransactionSteps(boolean quick, boolean cluster) {
    static final String BULK = "tx-bulk";
    static final String BULK_PLAIN = "tx-bulk-plain";

    /** This step also warms the brokers up, so it always has the full time. */
    private static final String FIRST = "tx-move-32";

    Session session() {
        List<Step> steps = new ArrayList<>();
        steps.add(
                step(
                        FIRST,
                        "consume one, publish one, commit: 32 clients",
                        Metric.RECORDS_PER_SECOND,
                        new Bar.RatioAtLeast(cluster ? 5 : 2),
                        "--clients 32",
                        cluster ? 40_000 : 100_000));
        steps.add(
                step(
                        "tx-move-1",
                        "consume one, publish one, commit: 1 client",
                        Metric.RECORDS_PER_SECOND,
                        new Bar.RatioAtLeast(10),
                        "--clients 1",
                        20_000));
        steps.add(
                step(
                        "tx-commit-10",
                        "transaction of 10 records",
                        Metric.P50_MS,
                        new Bar.ValueAtMost(cluster ? 3 : 1),
                        "--unit commit --each 10",
                        80_000));
        if (!cluster) {
            steps.add(
                    step(
                            "tx-plain-32",
                            "plain requests of 10 records: 32 clients",
                            Metric.RECORDS_PER_SECOND,
                            new Bar.RatioAtLeast(2),
                            "--unit plain --each 10 --clients 32",
                            600_000));
            steps.add(
                    step(
                            BULK,
                            "transactions of 1,000 records: 4 clients",
                            Metric.MIB_PER_SECOND,
                            new Bar.None(),
                            "--unit commit --each 1000 --clients 4",
                            600_000));
            steps.add(
                    step(
                            BULK_PLAIN,
                            "1,000 plain records at a time: 4 clients",
                            Metric.MIB_PER_SECOND,
                            new Bar.None(),
                            "--unit plain --each 1000 --clients 4",
                            600_000));
        }
        return new Session("tx", Session.Durability.BOTH, steps);
    }

    private Step step(
            String id, String title, Metric metric, Bar bar, String options, long quickRecords) {
        long records = quick ? quickRecords : 3 * quickRecords;
        String line =
                "transact "
                        + options
                        + " --records "
                        + records
                        + " --warmup "
                        + records
                        + " --time-limit "
                        + (quick && !id.equals(FIRST) ? "6s" : "30s");
        return new Step(id, title, metric, bar, List.of(), List.of(line.split(" ")));
    }
}
