package io.hadron.bench.compare;

import io.hadron.launch.LocalPorts;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Starts a cluster of three NATS servers with JetStream. */
final class NatsLauncher implements Launcher {
    private static final String SERVER = "nats-server";
    private static final int NODES = 3;

    private final Path libraries;
    private final String version;

    private NatsLauncher(Path libraries, String version) {
        this.libraries = libraries;
        this.version = version;
    }

    /**
     * Returns a launcher for the {@code nats-server} on the PATH. Downloads the client's jars if
     * they are missing.
     *
     * @param home root directory of the Hadron project
     * @return empty if there is no server on the PATH
     */
    static Optional<NatsLauncher> find(Path home) {
        String said;
        try {
            said = KafkaLauncher.run(List.of(SERVER, "--version"));
        } catch (UncheckedIOException e) {
            return Optional.empty();
        }
        return Optional.of(
                new NatsLauncher(
                        KafkaLauncher.libraries(home.resolve("bench/nats-peer"), "the NATS client"),
                        said.substring(said.lastIndexOf(' ') + 1).strip()));
    }

    @Override
    public Side side() {
        return Side.NATS;
    }

    @Override
    public String version() {
        return "NATS JetStream " + version;
    }

    @Override
    public Broker start(Path dir, boolean fsync) {
        List<Integer> ports = ports();
        List<Integer> routes = ports();
        List<Child> started = new ArrayList<>();
        try {
            for (int i = 0; i < NODES; i++) {
                Path config = dir.resolve("nats-" + i + ".conf");
                Directories.write(
                        config,
                        config(i, ports.get(i), routes, dir.resolve("data/node-" + i), fsync));
                started.add(
                        Child.start(
                                List.of(SERVER, "-c", config.toString()),
                                Map.of(),
                                dir.resolve("broker-" + i + ".log")));
            }
            for (int i = 0; i < NODES; i++) {
                KafkaLauncher.awaitPort(started.get(i), ports.get(i));
            }
        } catch (RuntimeException e) {
            started.forEach(Child::close);
            throw e;
        }
        return new Broker(Side.NATS, started, urls(ports), dir.resolve("data"));
    }

    /**
     * Returns the configuration of a server. Without explicit limits, three servers on one machine
     * refuse a stream with three replicas.
     */
    private static String config(
            int node, int port, List<Integer> routes, Path data, boolean fsync) {
        return """
        server_name: bench-%1$d
        listen: "127.0.0.1:%2$d"
        jetstream {store_dir: "%3$s", sync_interval: %4$s, max_file: 8G, max_mem: 1G}
        cluster {name: bench, listen: "127.0.0.1:%5$d", routes: [%6$s]}
        """
                .formatted(
                        node, port, data, fsync ? "always" : "2m", routes.get(node), urls(routes));
    }

    private static List<Integer> ports() {
        return IntStream.range(0, NODES).mapToObj(_ -> LocalPorts.free()).toList();
    }

    private static String urls(List<Integer> ports) {
        return ports.stream()
                .map(port -> "nats://127.0.0.1:" + port)
                .collect(Collectors.joining(","));
    }

    @Override
    public List<String> loadCommand() {
        List<String> command =
                Launcher.java(
                        System.getProperty("java.class.path") + ":" + libraries + "/*",
                        KafkaLauncher.LOAD_JVM);
        command.add(LOAD_MAIN);
        return command;
    }

    @Override
    public List<String> loadArguments(Broker broker, boolean fsync) {
        return List.of("--nats", "--url", broker.url(), "--replicas", Integer.toString(NODES));
    }
}
