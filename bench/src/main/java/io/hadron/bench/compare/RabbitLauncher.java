package io.hadron.bench.compare;

import io.hadron.launch.LocalPorts;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts one RabbitMQ node with its stream plugin. RabbitMQ streams never sync before an ack. */
public final class RabbitLauncher implements Launcher {
    /** Debian's command on the PATH is a wrapper that changes the user and the directories. */
    private static final Path DEBIAN = Path.of("/usr/lib/rabbitmq/bin");

    private static final String NAME = "RabbitMQ streams";

    private final Path programs;
    private final Path libraries;

    private RabbitLauncher(Path programs, Path libraries) {
        this.programs = programs;
        this.libraries = libraries;
    }

    /**
     * Returns a launcher, or nothing if no server is installed. Downloads the client's jars if they
     * are missing.
     */
    public static Optional<RabbitLauncher> find(Path home) {
        Stream<Path> path =
                Stream.of(System.getenv().getOrDefault("PATH", "").split(":")).map(Path::of);
        return Stream.concat(Stream.of(DEBIAN), path)
                .filter(dir -> Files.isExecutable(dir.resolve("rabbitmq-server")))
                .findFirst()
                .map(dir ->
                        new RabbitLauncher(
                                dir,
                                KafkaLauncher.libraries(
                                        home.resolve("bench/rabbitmq-peer"),
                                        "the RabbitMQ client")));
    }

    @Override
    public Side side() {
        return Side.RABBITMQ;
    }

    @Override
    public String version() {
        // The command "rabbitmqctl version" would leave a port mapper running.
        try (DirectoryStream<Path> server =
                Files.newDirectoryStream(
                        programs.resolve("rabbitmq-server")
                                .toRealPath()
                                .resolve("../../plugins")
                                .normalize(),
                        "rabbit-[0-9]*")) {
            Iterator<Path> found = server.iterator();
            return found.hasNext()
                    ? NAME
                            + " "
                            + found.next().getFileName().toString().substring("rabbit-".length())
                    : NAME;
        } catch (IOException e) {
            return NAME;
        }
    }

    @Override
    public Broker start(Path dir, boolean fsync) {
        int port = LocalPorts.free();
        int mapperPort = LocalPorts.free();
        Directories.write(
                dir.resolve("rabbitmq.conf"),
                """
                listeners.tcp = none
                stream.listeners.tcp.1 = 127.0.0.1:%1$d
                stream.advertised_host = 127.0.0.1
                stream.advertised_port = %1$d
                distribution.listener.interface = 127.0.0.1
                """
                        .formatted(port));
        Directories.write(dir.resolve("plugins"), "[rabbitmq_stream].\n");
        Path log = dir.resolve("broker.log");
        List<Child> started = new ArrayList<>();
        try {
            // Erlang would otherwise start its port mapper on all addresses, and leave it running.
            started.add(
                    Child.start(
                            List.of(
                                    "epmd",
                                    "-address",
                                    "127.0.0.1",
                                    "-port",
                                    Integer.toString(mapperPort)),
                            Map.of(),
                            log));
            KafkaLauncher.awaitPort(started.getLast(), mapperPort);
            started.add(
                    Child.start(
                            List.of(programs.resolve("rabbitmq-server").toString()),
                            environment(dir, mapperPort),
                            log));
            KafkaLauncher.awaitPort(started.getLast(), port);
        } catch (RuntimeException e) {
            started.forEach(Child::close);
            throw e;
        }
        return new Broker(
                Side.RABBITMQ, started, "rabbitmq-stream://127.0.0.1:" + port, dir.resolve("data"));
    }

    private static Map<String, String> environment(Path dir, int mapperPort) {
        Map<String, String> all = new HashMap<>();
        all.put("HOME", dir.toString());
        all.put("ERL_EPMD_ADDRESS", "127.0.0.1");
        all.put("ERL_EPMD_PORT", Integer.toString(mapperPort));
        all.put("RABBITMQ_NODENAME", "bench@localhost");
        all.put("RABBITMQ_DIST_PORT", Integer.toString(LocalPorts.free()));
        all.put("RABBITMQ_CONFIG_FILE", dir.resolve("rabbitmq.conf").toString());
        all.put("RABBITMQ_ENABLED_PLUGINS_FILE", dir.resolve("plugins").toString());
        all.put("RABBITMQ_MNESIA_BASE", dir.resolve("data").toString());
        all.put("RABBITMQ_LOG_BASE", dir.toString());
        // With this variable the script becomes the server, so that its CPU time can be read.
        all.put("RUNNING_UNDER_SYSTEMD", "true");
        return all;
    }

    @Override
    public List<String> loadCommand() {
        List<String> command =
                Launcher.java(
                        libraries + "/*:" + System.getProperty("java.class.path"),
                        KafkaLauncher.LOAD_JVM);
        command.add(LOAD_MAIN);
        return command;
    }

    @Override
    public List<String> loadArguments(Broker broker, boolean fsync) {
        return List.of("--rabbitmq", "--url", broker.url());
    }
}
