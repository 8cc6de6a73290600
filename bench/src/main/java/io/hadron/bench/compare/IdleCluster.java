package io.hadron.bench.compare;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/**
 * Measures the processor time of an idle cluster with many partitions. Waits first until the work
 * after the creation of the partitions has ended; for some minutes, the JIT compiler uses more time
 * than everything else.
 */
final class IdleCluster {
    private static final int STREAMS = 10;
    private static final int PARTITIONS = 100;
    private static final int SAMPLES = 5;
    private static final long SAMPLE_MS = 5_000;
    private static final double PERCENT = 100;

    /** Wait after the partitions were created. */
    private static final long REST_MS = 60_000;

    /** Most additional samples to wait while the processor time still falls. */
    private static final int MOST_SAMPLES_MORE = 24;

    /** The cluster has settled when a sample is at least this share of the previous one. */
    private static final double SETTLED = 0.9;

    private static final Bar OF_ONE_CORE = new Bar.ValueAtMost(5);

    private final Launcher launcher;
    private final Path work;

    /**
     * Creates the measurement.
     *
     * @param launcher launcher of a cluster of three nodes
     */
    IdleCluster(Launcher launcher, Path work) {
        this.launcher = launcher;
        this.work = work;
    }

    List<Row> run() {
        Path dir = Directories.fresh(work, "idle");
        try (Broker broker = launcher.start(dir, true);
                HadronClient client = HadronClient.connect(broker.url())) {
            client.admin().apply(ChangeSet.of("idle.yaml", streams()));
            Pause.ms(REST_MS);
            settle(() -> sample(broker));
            return List.of(
                    new Row(
                            "idle-cpu",
                            "processor time of three nodes at rest, one to three minutes after "
                                    + STREAMS * PARTITIONS
                                    + " partitions with three replicas were made",
                            "% of one core",
                            samples(broker),
                            OF_ONE_CORE));
        } finally {
            Directories.delete(dir);
        }
    }

    /** Takes several samples in a row, since periodic work makes single ones differ. */
    static Samples samples(Broker broker) {
        List<Double> percent = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            percent.add(sample(broker));
        }
        return new Samples(percent);
    }

    /** Takes samples until they no longer fall. Returns the number of samples. */
    static int settle(DoubleSupplier sample) {
        double before = sample.getAsDouble();
        int taken = 1;
        boolean falls = true;
        while (falls && taken < MOST_SAMPLES_MORE) {
            double now = sample.getAsDouble();
            taken++;
            falls = now < SETTLED * before;
            before = now;
        }
        return taken;
    }

    static double sample(Broker broker) {
        double before = broker.cpuSeconds();
        long start = System.nanoTime();
        Pause.ms(SAMPLE_MS);
        double seconds = (System.nanoTime() - start) / (double) TimeUnit.SECONDS.toNanos(1);
        return (broker.cpuSeconds() - before) / seconds * PERCENT;
    }

    private static String streams() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < STREAMS; i++) {
            text.append(
                    """
                    ---
                    kind: Stream
                    metadata: {namespace: default, name: idle-%d}
                    spec: {partitions: %d, replicas: 3}
                    """
                            .formatted(i, PARTITIONS));
        }
        return text.toString();
    }
}
