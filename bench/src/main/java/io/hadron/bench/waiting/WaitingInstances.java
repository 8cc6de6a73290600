package io.hadron.bench.waiting;

import static io.hadron.bench.load.Elapsed.secondsSince;

import io.hadron.bench.compare.Broker;
import io.hadron.bench.compare.Child;
import io.hadron.bench.compare.HadronLauncher;
import io.hadron.bench.compare.HttpApi;
import io.hadron.launch.LocalPorts;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/** Kills one node twice: with only the instance that is approved next, and with many more. */
public final class WaitingInstances implements AutoCloseable {
    private static final String DECODED = "hadron_pipeline_instances_decoded_total";
    private static final int STEP = 100_000;

    private final int httpPort = LocalPorts.free();
    private final HadronLauncher launcher;
    private final Path dir;
    private final String url;
    private Child node;

    /**
     * The figures of one run.
     *
     * @param instances those that still wait after the restart
     * @param seconds from the kill until an approval has completed an instance
     * @param decoded resting instances that the node has decoded until then
     */
    public record Result(long instances, double secondsWithNone, double seconds, long decoded) {}

    private WaitingInstances(Path script, Path dir, int heapMib) {
        this.dir = dir;
        launcher =
                new HadronLauncher(
                        script,
                        "",
                        1,
                        Map.of(
                                "HADRON_HEAP",
                                "-Xmx" + heapMib + "m",
                                "HADRON_ADMIN_PORT",
                                Integer.toString(httpPort)));
        Broker broker = launcher.start(dir, true);
        url = broker.url();
        node = broker.nodes().getFirst();
    }

    /** Measures with a heap of 256 MiB, in an empty directory. */
    public static Result measure(Path script, Path dir, int instances) {
        return measure(script, dir, instances, 256);
    }

    static Result measure(Path script, Path dir, int instances, int heapMib) {
        try (WaitingInstances run = new WaitingInstances(script, dir, heapMib)) {
            return run.measure(instances);
        }
    }

    private Result measure(int instances) {
        try (Orders orders = new Orders(url)) {
            orders.define();
            orders.create(-2, 0);
            orders.approve(-2, 1); // warms the client up
        }
        double withNone = killAndApprove(-1, 2);
        fill(instances + 1);
        double seconds = killAndApprove(instances / 2, 3);
        long decoded = decoded();
        try (Orders orders = new Orders(url)) {
            long waiting = orders.figures().waiting();
            if (waiting != instances) {
                throw node.failed("has " + waiting + " of " + instances + " instances");
            }
            return new Result(waiting, withNone, seconds, decoded);
        }
    }

    private void fill(int count) {
        long begun = System.nanoTime();
        try (Orders orders = new Orders(url)) {
            for (int from = 0; from < count; from += STEP) {
                int to = Math.min(count, from + STEP);
                orders.create(from, to);
                System.err.printf(
                        Locale.ROOT, "%,d instances wait after %.0f s%n", to, secondsSince(begun));
            }
        }
    }

    private double killAndApprove(int order, long done) {
        long begun = System.nanoTime();
        node.kill();
        node.close();
        node = launcher.restart(dir, 1);
        try (Orders orders = new Orders(url)) {
            orders.approve(order, done);
            return secondsSince(begun);
        }
    }

    private long decoded() {
        return (long)
                new HttpApi(httpPort)
                        .metric(DECODED)
                        .reduce(Double::sum)
                        .orElseThrow(() -> node.failed("has no metric " + DECODED));
    }

    @Override
    public void close() {
        node.close();
    }
}
