package io.hadron.bench.compare;

import static io.hadron.bench.load.Elapsed.seconds;
import static io.hadron.bench.load.Elapsed.secondsSince;

import io.hadron.bench.load.BulkPublish;
import io.hadron.bench.load.Payload;
import io.hadron.bench.load.PayloadKind;
import io.hadron.bench.restart.KilledNode;
import io.hadron.bench.restart.ManyStreams;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.FeatureLevel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** Measures three nodes with as many partitions as a cluster may have, each with three replicas. */
public final class ManyPartitions {
    private static final ManyStreams MANY = new ManyStreams(100_000);
    private static final ManyStreams.Stream FEW = new ManyStreams.Stream("few", 6, 3);
    private static final int RECORD_BYTES = 1 << 10;
    private static final int RECORDS_OF_A_BATCH = 4;

    private static final int BUSY_PERCENT = 50;

    /** Saves the wait of five minutes. Older builds refuse the variable. */
    private static final Map<String, String> SOON_DORMANT =
            Map.of("HADRON_CLUSTER_DORMANT_AFTER", "30s");

    private final HadronLauncher launcher;
    private final Path work;
    private final List<Row> rows = new ArrayList<>();

    ManyPartitions(HadronLauncher launcher, Path work) {
        this.launcher = launcher;
        this.work = work;
    }

    List<Row> run() {
        Path dir = Directories.fresh(work, "partitions");
        try (Broker broker = launcher.start(dir, true);
                HadronClient client = ManyStreams.connect(broker.url())) {
            double few = rateOfFew(client);
            add(
                    "create",
                    "until all have a leader",
                    "s",
                    new Bar.None(),
                    seconds(() -> MANY.create(client)));
            awaitRest(broker);
            rows.add(
                    new Row(
                            "partitions-idle",
                            "100,000 partitions: processor time of three nodes at rest",
                            "% of one core",
                            IdleCluster.samples(broker),
                            new Bar.ValueAtMost(10)));
            add(
                    "memory",
                    "resident memory of a node",
                    "MiB",
                    new Bar.ValueAtMost(2_000),
                    broker.residentMib() / broker.nodes().size());
            rows.add(
                    new Row(
                            "partitions-rate",
                            "100,000 partitions: one batch of 4 KiB to each, against six partitions",
                            "records/s",
                            new Samples(List.of(rate(client, MANY.replicated()))),
                            new Samples(List.of(few)),
                            new Bar.RatioAtLeast(0.8),
                            Side.HADRON));
            add(killLast(client, MANY, broker, node -> launcher.restart(dir, node)));
            return rows;
        } finally {
            Directories.delete(dir);
        }
    }

    /** Measures only the kill, on a new cluster whose idle partitions hold no records. */
    public static KilledNode.Times afterKill(Path script, Path dir, int partitions) {
        ManyStreams streams = new ManyStreams(partitions);
        HadronLauncher launcher =
                new HadronLauncher(
                        script, "", 3, knowsDormancy(script, dir) ? SOON_DORMANT : Map.of());
        try (Broker broker = launcher.start(dir, true);
                HadronClient client = ManyStreams.connect(broker.url())) {
            streams.create(client);
            awaitRest(broker);
            return killLast(client, streams, broker, node -> launcher.restart(dir, node));
        }
    }

    /** Prints {@link #afterKill} for a launcher, an empty directory and a number of partitions. */
    public static void main(String[] words) {
        System.out.println(
                afterKill(Path.of(words[0]), Path.of(words[1]), Integer.parseInt(words[2])));
    }

    private static boolean knowsDormancy(Path script, Path dir) {
        try (Broker broker =
                        new HadronLauncher(script, "", 1)
                                .start(Directories.fresh(dir, "probe"), true);
                HadronClient client = ManyStreams.connect(broker.url())) {
            return client.admin().status().featureLevel() >= FeatureLevel.JOURNAL;
        }
    }

    private static void awaitRest(Broker broker) {
        // Moving leaders keep the processor time high and level, which would pass for rest.
        ManyStreams.await("rest", () -> IdleCluster.sample(broker) < BUSY_PERCENT);
        IdleCluster.settle(() -> IdleCluster.sample(broker));
    }

    private static KilledNode.Times killLast(
            HadronClient client, ManyStreams streams, Broker broker, IntFunction<Child> restart) {
        CompletableFuture<Child> started = new CompletableFuture<>();
        try {
            return KilledNode.measure(
                    client,
                    streams,
                    broker.nodes().getLast()::kill,
                    () -> started.complete(restart.apply(broker.nodes().size())));
        } finally {
            // Clean stops would hand over all partitions.
            var _ = started.thenAccept(Child::kill);
            broker.nodes().forEach(Child::kill);
        }
    }

    private void add(KilledNode.Times times) {
        Bar inUse = new Bar.ValueAtMost(5);
        add(
                "fail-over",
                "after kill -9, until other nodes serve those in use",
                "s",
                inUse,
                times.failOver());
        add(
                "longest-write",
                "longest write while the rest follows",
                "s",
                new Bar.None(),
                times.longestWrite());
        add(
                "in-use",
                "after kill -9, until the killed node serves those in use",
                "s",
                inUse,
                times.restarted());
        add(
                "restart",
                "start of a node after kill -9",
                "s",
                new Bar.ValueAtMost(20),
                times.ready());
        add(
                "all",
                "after kill -9, until all are open and have a leader",
                "s",
                new Bar.None(),
                times.all());
    }

    private void add(String id, String title, String unit, Bar bar, double figure) {
        System.err.printf(Locale.ROOT, "100,000 partitions: %s: %.1f %s%n", title, figure, unit);
        rows.add(new Row("partitions-" + id, "100,000 partitions: " + title, unit, figure, bar));
    }

    /** The stream is deleted afterwards, since its partitions would exceed the cluster's limit. */
    private static double rateOfFew(HadronClient client) {
        client.admin().apply(ChangeSet.of("few.yaml", FEW.document()));
        double _ = rate(client, List.of(FEW));
        double rate = rate(client, List.of(FEW));
        client.admin().delete(List.of(new ObjectRef("Stream", "default", FEW.name())), true);
        return rate;
    }

    /**
     * Publishes to the partitions in turns, one stream after the other. Returns the records a
     * second.
     */
    private static double rate(HadronClient client, List<ManyStreams.Stream> streams) {
        int records = MANY.partitions() * RECORDS_OF_A_BATCH;
        byte[] value = new Payload(PayloadKind.RANDOM, RECORD_BYTES, 1).value(0, 0);
        PublisherOptions options =
                PublisherOptions.defaults()
                        .withBatchBytes((2 * RECORDS_OF_A_BATCH + 1) * RECORD_BYTES / 2);
        long start = System.nanoTime();
        for (ManyStreams.Stream stream : streams) {
            try (Publisher publisher = client.publisher(stream.name(), options)) {
                BulkPublish.send(
                        publisher,
                        records / streams.size(),
                        i ->
                                Event.record(null, value)
                                        .partition(i / RECORDS_OF_A_BATCH % stream.partitions()));
            }
        }
        return records / secondsSince(start);
    }
}
