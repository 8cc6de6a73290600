package io.hadron.bench.compare;

import io.hadron.launch.LocalPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Starts Apache Kafka in KRaft mode, with broker and controller in one process and the JVM flags of
 * its own start script.
 */
public final class KafkaLauncher implements Launcher {
    private static final String[] BROKER_JVM = {
        "-server",
        "-XX:+UseG1GC",
        "-XX:MaxGCPauseMillis=20",
        "-XX:InitiatingHeapOccupancyPercent=35",
        "-XX:+ExplicitGCInvokesConcurrent",
        "-Djava.awt.headless=true",
        "--enable-native-access=ALL-UNNAMED"
    };
    static final String[] LOAD_JVM = {
        "-Xms1g", "-Xmx1g", "-XX:+UseParallelGC", "--enable-native-access=ALL-UNNAMED"
    };
    private static final int PROBE_MS = 20;
    private static final int PROBES = 9000;

    private final Path libraries;

    private final int nodes;
    private final List<String> overrides;

    private KafkaLauncher(Path libraries, int nodes, List<String> overrides) {
        this.overrides = overrides;
        this.libraries = libraries;
        this.nodes = nodes;
    }

    /**
     * Returns a launcher. Downloads Kafka's jars first if they are missing.
     *
     * @param home root directory of the Hadron project
     * @param nodes number of nodes; 1 = a single broker
     */
    public static KafkaLauncher resolve(Path home, int nodes) {
        return new KafkaLauncher(
                libraries(home.resolve("bench/kafka-peer"), "Apache Kafka"), nodes, List.of());
    }

    /** Returns a launcher whose brokers get these settings, each as {@code name=value}. */
    public KafkaLauncher with(String... settings) {
        return new KafkaLauncher(libraries, nodes, List.of(settings));
    }

    /**
     * Returns the directory with the jars of another broker. Downloads them if they are missing.
     */
    public static Path libraries(Path peer, String name) {
        Path libraries = peer.resolve("target/lib");
        // A changed pom may name another version.
        if (libraries.toFile().lastModified() <= peer.resolve("pom.xml").toFile().lastModified()) {
            Directories.delete(libraries);
            System.err.println("downloading " + name + " with Maven (only once) ...");
            String pom = peer.resolve("pom.xml").toString();
            run(List.of("mvn", "-B", "-q", "-f", pom, "dependency:copy-dependencies"));
        }
        return libraries;
    }

    @Override
    public Side side() {
        return Side.KAFKA;
    }

    @Override
    public String version() {
        try (Stream<Path> jars = Files.list(libraries)) {
            return jars.map(jar -> jar.getFileName().toString())
                    .filter(name -> name.startsWith("kafka-clients-"))
                    .map(name ->
                            "Apache Kafka "
                                    + name.substring(
                                            "kafka-clients-".length(),
                                            name.length() - ".jar".length()))
                    .findFirst()
                    .orElse("Apache Kafka");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Broker start(Path dir, boolean fsync) {
        if (nodes > 1) {
            return KafkaCluster.start(this, dir, nodes);
        }
        int port = LocalPorts.free();
        Path config = dir.resolve("server.properties");
        Path data = dir.resolve("data");
        format(config, data, port);
        return start(dir, config, port);
    }

    /**
     * Starts a single broker with a second listener, which has the TLS version and cipher of
     * Hadron.
     *
     * @param keyStore a PEM file with the key and the certificate
     */
    Broker startWithTls(Path dir, int tlsPort, Path keyStore) throws IOException {
        int port = LocalPorts.free();
        Path config = dir.resolve("server.properties");
        format(config, dir.resolve("data"), port);
        Files.writeString(
                config,
                Files.readString(config)
                                .replace("listeners=", "listeners=SSL://127.0.0.1:" + tlsPort + ",")
                                .replace("protocol.map=", "protocol.map=SSL:SSL,")
                        +
"""
ssl.keystore.type=PEM
ssl.keystore.location=%s
ssl.cipher.suites=TLS_AES_128_GCM_SHA256
"""
                                .formatted(keyStore));
        return start(dir, config, port);
    }

    /** Starts a broker in a formatted directory. */
    Broker start(Path dir, Path config, int port) {
        Child child = launch(config, dir.resolve("broker.log"));
        awaitPort(child, port);
        return new Broker(Side.KAFKA, List.of(child), "127.0.0.1:" + port, dir.resolve("data"));
    }

    Child launch(Path config, Path log) {
        List<String> command = Launcher.java(libraries + "/*", BROKER_JVM);
        command.addAll(1, HEAP);
        command.addAll(List.of("kafka.Kafka", config.toString()));
        overrides.forEach(setting -> command.addAll(List.of("--override", setting)));
        return Child.start(command, Map.of(), log);
    }

    /** Writes the configuration and formats the data directory. */
    void format(Path config, Path data, int port) {
        Directories.write(config, properties(data, port, LocalPorts.free()));
        format(config, clusterId(), List.of("--standalone"));
    }

    void format(Path config, String cluster, List<String> more) {
        List<String> command = Launcher.java(libraries + "/*", "-Xmx256m");
        command.addAll(
                List.of(
                        "kafka.tools.StorageTool",
                        "format",
                        "-t",
                        cluster,
                        "-c",
                        config.toString()));
        command.addAll(more);
        run(command);
    }

    /**
     * Returns the configuration of a single broker: defaults, except for the settings that one
     * broker alone needs.
     */
    private static String properties(Path data, int port, int controllerPort) {
        return """
        process.roles=broker,controller
        node.id=1
        controller.quorum.bootstrap.servers=127.0.0.1:%2$d
        listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
        advertised.listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
        inter.broker.listener.name=PLAINTEXT
        controller.listener.names=CONTROLLER
        listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
        log.dirs=%3$s
        offsets.topic.replication.factor=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        add.partitions.to.txn.retry.backoff.ms=2
        share.coordinator.state.topic.replication.factor=1
        share.coordinator.state.topic.min.isr=1
        group.initial.rebalance.delay.ms=0
        auto.create.topics.enable=false
        """
                .formatted(port, controllerPort, data);
    }

    static String clusterId() {
        UUID id = UUID.randomUUID();
        ByteBuffer bytes = ByteBuffer.allocate(16);
        // An id that starts with '-' would look like an option.
        bytes.putLong(id.getMostSignificantBits() >>> 2).putLong(id.getLeastSignificantBits());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    @Override
    public List<String> loadCommand() {
        // The command line inspects all commands of the benchmark, and some of them name Hadron's
        // client. Kafka's jars come first, so that it gets its own versions of shared libraries.
        String own = System.getProperty("java.class.path");
        List<String> command = Launcher.java(libraries + "/*:" + own, LOAD_JVM);
        command.add(LOAD_MAIN);
        return command;
    }

    @Override
    public List<String> loadArguments(Broker broker, boolean fsync) {
        List<String> arguments = new ArrayList<>(List.of("--kafka", "--url", broker.url()));
        if (fsync) {
            arguments.addAll(List.of("--topic-config", "flush.messages=1"));
        }
        if (nodes > 1) {
            arguments.addAll(List.of("--replicas", "3", "--topic-config", "min.insync.replicas=2"));
        }
        return arguments;
    }

    /** Waits until a port is open, which shows that the broker is ready: its log says nothing. */
    public static void awaitPort(Child child, int port) {
        for (int i = 0; i < PROBES; i++) {
            if (!child.isAlive()) {
                throw child.failed("ended while starting");
            }
            try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
                if (probe.isConnected()) {
                    return;
                }
            } catch (IOException e) {
                Pause.ms(PROBE_MS);
            }
        }
        throw child.failed("did not open port " + port);
    }

    /** Runs a command and returns its output. */
    public static String run(List<String> command) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IllegalStateException(String.join(" ", command) + " failed:\n" + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException("could not run " + command.getFirst(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
