package io.hadron.bench.compare;

import io.hadron.launch.LocalPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Starts one Hadron node with its Kafka listener, and gives it the very loads that Kafka gets. */
record ListenerLauncher(Path script, KafkaLauncher kafka) implements Launcher {
    @Override
    public Side side() {
        return Side.HADRON;
    }

    @Override
    public String version() {
        return new HadronLauncher(script, "", 1).version();
    }

    @Override
    public Broker start(Path dir, boolean fsync) {
        int port = LocalPorts.free();
        Map<String, String> listener =
                Map.of(
                        "HADRON_KAFKA_ENABLED",
                        "true",
                        "HADRON_KAFKA_PORT",
                        Integer.toString(port),
                        "HADRON_KAFKA_INITIAL_REBALANCE_DELAY",
                        "0s");
        return new HadronLauncher(script, "", 1, listener)
                .start(dir, fsync)
                .at("127.0.0.1:" + port);
    }

    @Override
    public List<String> loadCommand() {
        return kafka.loadCommand();
    }

    @Override
    public List<String> loadArguments(Broker broker, boolean fsync) {
        return kafka.loadArguments(broker, fsync);
    }
}
