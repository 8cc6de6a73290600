package io.hadron.bench.page;

import io.hadron.bench.compare.Broker;
import io.hadron.bench.compare.Child;
import io.hadron.bench.compare.HadronLauncher;
import io.hadron.bench.compare.HttpApi;
import io.hadron.bench.compare.KafkaLauncher;
import io.hadron.bench.compare.Pause;
import io.hadron.core.model.FeatureLevel;
import io.hadron.launch.LocalPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The running nodes of a side.
 *
 * @param kafkaUrl the addresses for Kafka's client
 * @param adminPorts empty for Kafka and PostgreSQL
 */
record Cluster(String name, Broker broker, String kafkaUrl, List<Integer> adminPorts) {
    static final int NODES = 3;

    private static final int LEVEL_LOOKS = 300;

    static Cluster ofKafka(Path home, Path dir) {
        KafkaLauncher launcher =
                KafkaLauncher.resolve(home, NODES)
                        .with(
                                "log.retention.check.interval.ms=1000",
                                "log.initial.task.delay.ms=1000");
        Broker broker = launcher.start(dir, false);
        return new Cluster(launcher.version(), broker, broker.url(), List.of());
    }

    /** Starts a build of Hadron with the JVM flags of its launcher. */
    static Cluster ofHadron(Plan plan, Part part, Contender side, Path dir) {
        List<Integer> kafka = Stream.generate(LocalPorts::free).limit(part.nodes()).toList();
        List<Integer> admin = Stream.generate(LocalPorts::free).limit(part.nodes()).toList();
        int level = side == Contender.NO_JOURNAL ? FeatureLevel.JOURNAL - 1 : FeatureLevel.NEWEST;
        String flags =
                System.getenv().getOrDefault("HADRON_JVM_OPTS", "")
                        + (side == Contender.NO_JOURNAL ? " -Dhadron.dev.level=" + level : "");
        Broker broker =
                new HadronLauncher(
                                plan.script(side),
                                part == Part.SPEED ? ", retentionInterval: 1s" : "",
                                part.nodes(),
                                node ->
                                        Map.of(
                                                "HADRON_HEAP",
                                                "",
                                                "HADRON_JVM_OPTS",
                                                flags,
                                                "HADRON_ADMIN_PORT",
                                                admin.get(node - 1).toString(),
                                                "HADRON_KAFKA_ENABLED",
                                                Boolean.toString(part == Part.SPEED),
                                                "HADRON_KAFKA_PORT",
                                                kafka.get(node - 1).toString(),
                                                "HADRON_KAFKA_INITIAL_REBALANCE_DELAY",
                                                "0s"))
                        .start(dir, true);
        Cluster cluster =
                new Cluster(
                        plan.name(side),
                        broker,
                        kafka.stream()
                                .map(port -> "127.0.0.1:" + port)
                                .collect(Collectors.joining(",")),
                        admin);
        try {
            if (side != Contender.BEFORE) {
                cluster.awaitLevel(level);
            }
        } catch (RuntimeException e) {
            cluster.kill();
            throw e;
        }
        return cluster;
    }

    /** The level decides which write path is measured. */
    private void awaitLevel(int level) {
        int journal = level >= FeatureLevel.JOURNAL ? 1 : 0;
        for (int look = 0;
                metric("hadron_cluster_feature_level") != level
                        || metric("hadron_store_journal") != journal;
                look++) {
            if (look == LEVEL_LOOKS) {
                throw new IllegalStateException(
                        "the nodes do not write as at feature level " + level);
            }
            Pause.ms(100);
        }
    }

    /** Returns the mean of a metric over the nodes; NaN = they lack it. */
    double metric(String metric) {
        return adminPorts.stream()
                .flatMapToDouble(port -> new HttpApi(port).metric(metric))
                .average()
                .orElse(Double.NaN);
    }

    boolean isAlive() {
        return broker.nodes().stream().allMatch(Child::isAlive);
    }

    void kill() {
        broker.nodes().forEach(Child::kill);
    }
}
