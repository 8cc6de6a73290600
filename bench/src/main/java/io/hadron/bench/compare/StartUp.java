package io.hadron.bench.compare;

import io.hadron.launch.LocalPorts;
import io.hadron.launch.NodeCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Measures how long a node takes to start with existing data, and its memory when idle. */
final class StartUp {
    private static final Bar READY = new Bar.ValueAtMost(2.0);
    private static final Bar IDLE = new Bar.ValueAtMost(350);
    private static final long IDLE_MS = 5000;
    private static final double NANOS = 1e9;

    private final Path launcher;
    private final @Nullable KafkaLauncher kafka;
    private final Comparison.Settings settings;
    private final List<Double> hadronSeconds = new ArrayList<>();
    private final List<Double> hadronMib = new ArrayList<>();
    private final List<Double> kafkaSeconds = new ArrayList<>();
    private final List<Double> kafkaMib = new ArrayList<>();
    private int kafkaPort;

    /**
     * Creates the measurement.
     *
     * @param launcher the script {@code hadron}
     * @param kafka launcher of Kafka; null = measure only Hadron
     */
    StartUp(Path launcher, @Nullable KafkaLauncher kafka, Comparison.Settings settings) {
        this.launcher = launcher;
        this.kafka = kafka;
        this.settings = settings;
    }

    List<Row> run() {
        Path hadronDir = Directories.fresh(settings.work(), "start-hadron");
        Path kafkaDir = Directories.fresh(settings.work(), "start-kafka");
        for (int i = 0; i <= settings.rounds(); i++) {
            Rest.ofMachine(settings.patienceSeconds());
            Rest.ofDisk();
            hadron(hadronDir, i > 0);
            kafka(kafkaDir, i > 0);
        }
        Directories.delete(hadronDir);
        Directories.delete(kafkaDir);
        return List.of(
                new Row(
                        "start",
                        "server dev to ready, second start",
                        "s",
                        new Samples(hadronSeconds),
                        new Samples(kafkaSeconds),
                        READY),
                new Row(
                        "idle-rss",
                        "idle memory of server dev (Kafka: heap 1 GiB)",
                        "MiB",
                        new Samples(hadronMib),
                        new Samples(kafkaMib),
                        IDLE));
    }

    private void hadron(Path dir, boolean counts) {
        NodeCommand command = NodeCommand.launcher(launcher).dev(dir.resolve("data"), 0, 0);
        long start = System.nanoTime();
        try (Child node = Child.node(command, dir.resolve("log"))) {
            double seconds = (System.nanoTime() - start) / NANOS;
            Pause.ms(IDLE_MS);
            if (counts) {
                hadronSeconds.add(seconds);
                hadronMib.add(ProcessStat.residentMib(node.pid()));
            }
        }
    }

    private void kafka(Path dir, boolean counts) {
        if (kafka == null) {
            return;
        }
        Path config = dir.resolve("server.properties");
        if (!counts) {
            kafkaPort = LocalPorts.free();
            kafka.format(config, dir.resolve("data"), kafkaPort);
        }
        long start = System.nanoTime();
        try (Broker broker = kafka.start(dir, config, kafkaPort)) {
            double seconds = (System.nanoTime() - start) / NANOS;
            Pause.ms(IDLE_MS);
            if (counts) {
                kafkaSeconds.add(seconds);
                kafkaMib.add(broker.residentMib());
            }
        }
    }
}
