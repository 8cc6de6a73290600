package io.hadron.bench.page;

import io.hadron.bench.compare.Broker;
import io.hadron.bench.compare.Child;
import io.hadron.bench.compare.Directories;
import io.hadron.bench.compare.HadronLauncher;
import io.hadron.bench.compare.KafkaLauncher;
import io.hadron.bench.compare.Launcher;
import io.hadron.bench.compare.Pause;
import io.hadron.bench.compare.Rest;
import io.hadron.bench.sustain.FlowProcess;
import io.hadron.bench.sustain.Order;
import io.hadron.bench.sustain.Shape;
import io.hadron.bench.sustain.Slice;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The clusters and load processes of a part. Each starts at its first use, and again only if it has
 * ended.
 */
final class Testbed {
    static final int PARTITIONS = 6;

    private static final int REST_LOOK_MS = 200;
    private static final int REST_LOOKS = 5;
    private static final double RESTING_CORES = 0.25;

    record Measured(Span span, Map<Detail, Double> details) {}

    private final Path home;
    private final Path dir;
    private final Plan plan;
    private final Part part;
    private final Map<Contender, Cluster> clusters = new EnumMap<>(Contender.class);
    private final Map<Boolean, Child> clients = new HashMap<>();
    private int streams;

    Testbed(Path home, Path dir, Plan plan, Part part) {
        this.home = home;
        this.dir = dir;
        this.plan = plan;
        this.part = part;
    }

    /** Starts a cluster unless it runs. Returns whether the cluster is new. */
    boolean start(Contender host) {
        Cluster earlier = clusters.get(host);
        if (earlier != null) {
            if (earlier.isAlive()) {
                return false;
            }
            earlier.kill();
        }
        System.err.println("  starting " + host.title);
        Path own = Directories.fresh(dir, host.name().toLowerCase(Locale.ROOT));
        clusters.put(host, launch(host, own));
        return true;
    }

    private Cluster launch(Contender host, Path own) {
        if (host == Contender.RESTATE) {
            return RestatePeer.resolve(home).start(own, part.nodes());
        }
        if (host == Contender.DBOS) {
            return DbosPeer.resolve(home)
                    .start(own, part.nodes(), Objects.requireNonNull(dir.getParent()));
        }
        return host == Contender.KAFKA
                ? Cluster.ofKafka(home, own)
                : Cluster.ofHadron(plan, part, host, own);
    }

    /** Returns the side's cluster, which must run. */
    Cluster cluster(Contender side) {
        return Objects.requireNonNull(clusters.get(side.host()));
    }

    /** Creates a stream on the side's cluster, which must run. */
    Lane open(Contender side, Shape shape, int retainedBytes) {
        Cluster cluster = cluster(side);
        Lane lane = new Lane(cluster, client(side.hasKafkaClient()), "s" + (100 + streams++));
        Map<String, String> topic = new HashMap<>(Map.of("min.insync.replicas", "2"));
        if (side == Contender.KAFKA_SYNC) {
            topic.put("flush.messages", "1");
        }
        lane.ask(
                new Order.Open(
                        lane.stream(),
                        side.hasKafkaClient() ? cluster.kafkaUrl() : cluster.broker().url(),
                        shape,
                        shape == Shape.KEYED ? 1_000 : PARTITIONS,
                        retainedBytes,
                        topic),
                0);
        return lane;
    }

    private Child client(boolean kafka) {
        Child client = clients.get(kafka);
        if (client == null || !client.isAlive()) {
            Launcher launcher =
                    kafka
                            ? KafkaLauncher.resolve(home, Cluster.NODES)
                            : new HadronLauncher(HadronLauncher.script(), "", Cluster.NODES);
            List<String> command = new ArrayList<>(launcher.loadCommand());
            command.set(command.indexOf(Launcher.LOAD_MAIN), FlowProcess.class.getName());
            client =
                    Child.start(
                            command, Map.of(), dir.resolve(kafka ? "kafka-load.log" : "load.log"));
            clients.put(kafka, client);
        }
        return client;
    }

    /**
     * Runs a turn, and then writes its dirty pages back, so that the next turn does not pay for
     * them.
     */
    Measured measure(Lane lane, Object order, double seconds) {
        Broker broker = lane.cluster().broker();
        double resting = cpuSeconds(other -> !other.equals(lane.cluster()));
        Usage before = Usage.now(broker, lane.client());
        Order.Answer answer = lane.ask(order, seconds);
        Slice slice = Objects.requireNonNull(answer.slice());
        Span span =
                new Span(List.of(slice), slice.latency(), before, Usage.now(broker, lane.client()));
        Map<Detail, Double> details = span.details(broker);
        details.put(
                Detail.RESTING_CPU,
                span.percent(
                        Math.max(0, cpuSeconds(other -> !other.equals(lane.cluster())) - resting)));
        if (answer.readRate() > 0) {
            details.put(Detail.COLD_READS, Span.mib(answer.readRate()));
        }
        long ended = System.nanoTime();
        Rest.ofDisk();
        details.put(Detail.WRITE_BACK, (System.nanoTime() - ended) / 1e9);
        return new Measured(span, details);
    }

    /** Waits up to a second for the work that earlier turns have left. */
    void rest() {
        for (int look = 0; look < REST_LOOKS; look++) {
            double before = cpuSeconds(_ -> true);
            Pause.ms(REST_LOOK_MS);
            if (cpuSeconds(_ -> true) - before < RESTING_CORES * REST_LOOK_MS / 1000) {
                return;
            }
        }
    }

    private double cpuSeconds(Predicate<Cluster> counted) {
        return clusters.values().stream()
                .filter(counted)
                .mapToDouble(cluster -> cluster.broker().cpuSeconds())
                .sum();
    }
}
