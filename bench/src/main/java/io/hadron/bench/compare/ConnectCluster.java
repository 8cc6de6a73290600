package io.hadron.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hadron.launch.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Kafka Connect with exactly-once sources, on one broker, and a reader of its topic. */
final class ConnectCluster implements AutoCloseable {
    private static final String TOPIC = "lines";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path dir;
    private final Path libraries;
    private final Broker kafka;
    private final Child tail;
    private final ConnectApi api = new ConnectApi();
    private final LinkedHashMap<String, Child> workers = new LinkedHashMap<>();

    ConnectCluster(Path home, Path dir) {
        this.dir = dir;
        libraries = KafkaLauncher.libraries(home.resolve("bench/connect-peer"), "Kafka Connect");
        kafka = KafkaLauncher.resolve(home, 1).start(dir, false);
        List<String> command =
                Launcher.java(
                        libraries + "/*:" + System.getProperty("java.class.path"), "-Xmx256m");
        command.addAll(List.of("io.hadron.bench.kafka.KafkaTail", kafka.url(), TOPIC));
        tail = Child.start(command, Map.of(), dir.resolve("tail.log"));
    }

    /** Starts a worker with the heap of Connect's own script. */
    Child addWorker() throws IOException {
        int port = LocalPorts.free();
        Path config =
                Files.writeString(
                        dir.resolve(port + ".properties"),
                        """
                        bootstrap.servers=%s
                        listeners=http://127.0.0.1:%d
                        group.id=connect
                        key.converter=org.apache.kafka.connect.storage.StringConverter
                        value.converter=org.apache.kafka.connect.storage.StringConverter
                        config.storage.topic=configs
                        config.storage.replication.factor=1
                        offset.storage.topic=offsets
                        offset.storage.replication.factor=1
                        status.storage.topic=status
                        status.storage.replication.factor=1
                        exactly.once.source.support=enabled
                        scheduled.rebalance.max.delay.ms=0
                        plugin.discovery=service_load
                        producer.batch.size=262144
                        """
                                .formatted(kafka.url(), port));
        List<String> command =
                Launcher.java(libraries + "/*", "-Xms256m", "-Xmx2g", "-XX:+UseG1GC");
        command.addAll(
                List.of("org.apache.kafka.connect.cli.ConnectDistributed", config.toString()));
        Child worker = Child.start(command, Map.of(), dir.resolve(port + ".log"));
        workers.put("127.0.0.1:" + port, worker);
        KafkaLauncher.awaitPort(worker, port);
        call("GET", "/health", "");
        return worker;
    }

    /** Each transaction holds as many lines as a turn of Hadron. */
    void read(String connector, Path file) throws IOException {
        call(
                "PUT",
                "/connectors/" + connector + "/config",
                JSON.writeValueAsString(
                        Map.of(
                                "connector.class",
                                "FileStreamSource",
                                "file",
                                file.toString(),
                                "topic",
                                TOPIC,
                                "batch.size",
                                "10000",
                                "exactly.once.support",
                                "required",
                                "topic.creation.default.partitions",
                                "1",
                                "topic.creation.default.replication.factor",
                                "1")));
    }

    void delete(String connector) throws IOException {
        call("DELETE", "/connectors/" + connector, "");
    }

    void killWorkerOf(String connector) throws IOException {
        String owner =
                JSON.readTree(call("GET", "/connectors/" + connector + "/tasks/0/status", ""))
                        .path("worker_id")
                        .asText();
        Objects.requireNonNull(workers.remove(owner), owner).kill();
    }

    /** Waits for further committed records, and returns their number. */
    long arrivals() {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        for (String line = tail.line();
                line != null && System.nanoTime() - deadline < 0;
                line = tail.line()) {
            if (!line.equals("0")) {
                return Long.parseLong(line);
            }
        }
        throw tail.failed("got no records");
    }

    private String call(String method, String path, String body) throws IOException {
        return api.call(workers.lastEntry().getKey(), method, path, body);
    }

    @Override
    public void close() {
        tail.kill();
        workers.values().forEach(Child::kill);
        kafka.close();
        api.close();
    }
}
