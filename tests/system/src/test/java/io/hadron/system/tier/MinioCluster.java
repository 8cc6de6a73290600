package io.hadron.system.tier;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.client.HadronClient;
import io.hadron.fixtures.disk.LoopDisk;
import io.hadron.fixtures.s3.MinioServer;
import io.hadron.launch.FileTrees;
import io.hadron.launch.Jvm;
import io.hadron.launch.LocalPorts;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import io.hadron.objectstore.ObjectStore.Entry;
import io.hadron.objectstore.SharedBucket;
import io.hadron.operations.Call;
import io.hadron.server.fixture.InProcessBroker;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Three node processes with small disks, heaps of 256 MiB, and a tier in MinIO. Nodes count from 0.
 */
final class MinioCluster extends InProcessBroker implements Call {
    private static final String URL = "s3://bucket/tier";
    private static final Path LOGS = Path.of("target", "tier-nodes");

    final List<Node> nodes = new ArrayList<>();
    CountingProxy proxy;

    /** The tier, without the proxy. */
    SharedBucket bucket;

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private Path keys;

    final class Node {
        final Path data;
        private final String name = "node-" + nodes.size();
        private final Map<String, Integer> ports = new HashMap<>();
        private NodeProcess process;

        Node(Path data) {
            this.data = data;
            List.of("LISTEN", "ADMIN", "CONTROLLER", "PEER", "KAFKA")
                    .forEach(port -> ports.put(port, LocalPorts.free()));
        }

        String address(String port) {
            return "127.0.0.1:" + ports.get(port);
        }

        void start() throws IOException, InterruptedException {
            List<String> flags = Jvm.flags("@../../packaging/jvm/server.args", "-Xmx256m");
            NodeCommand command =
                    NodeCommand.java(flags, Jvm.ownClasses())
                            .arguments("start", "--id", name, "--data", data.toString())
                            .clearSettings()
                            .set("HADRON_CLUSTER_SECRET", "the-secret-of-a-cluster-in-a-test")
                            .set("HADRON_CLUSTER_JOIN", addresses("LISTEN", node -> node != this))
                            .set("HADRON_SECURITY_MODE", "mixed")
                            .set("HADRON_KAFKA_ENABLED", "true")
                            .set("HADRON_TIER_URL", URL)
                            .set("HADRON_TIER_ENDPOINT", proxy.url())
                            .set("HADRON_TIER_CREDENTIALS", keys.toString())
                            .errors(
                                    ProcessBuilder.Redirect.appendTo(
                                            LOGS.resolve(name + ".log").toFile()));
            ports.forEach(
                    (port, number) -> command.set("HADRON_" + port + "_PORT", number.toString()));
            process = command.start(name);
            // A node that starts beside a publisher at full speed gets little of two processors.
            process.awaitReady(PATIENCE.multipliedBy(3));
        }

        void kill() throws InterruptedException {
            if (process != null) {
                process.kill();
                process.awaitExit(PATIENCE);
            }
        }

        boolean isAlive() {
            return process.isAlive();
        }

        /** Returns the bytes that this process has received from the other nodes. */
        long receivedBytes() throws IOException {
            try (InputStream page =
                    URI.create("http://" + address("ADMIN") + "/metrics").toURL().openStream()) {
                return (long)
                        new String(page.readAllBytes(), UTF_8)
                                .lines()
                                .filter(line ->
                                        line.startsWith("hadron_peer_bytes")
                                                && line.contains("\"in\""))
                                .mapToDouble(line -> Double.parseDouble(line.split(" ")[1]))
                                .sum();
            }
        }
    }

    /** The caller closes the cluster even if this fails. */
    void start(Path folder, long diskBytes) throws IOException, InterruptedException {
        assumeTrue(LoopDisk.missing() == null, LoopDisk::missing);
        FileTrees.delete(LOGS);
        Files.createDirectories(LOGS);
        MinioServer minio = own(new MinioServer(folder.resolve("minio")));
        proxy = own(new CountingProxy(minio.port()));
        keys = MinioServer.credentials(folder.resolve("keys"));
        bucket =
                own(
                        new SharedBucket(
                                URL,
                                Map.of(
                                        "AWS_ENDPOINT_URL_S3",
                                        "http://" + minio.address(),
                                        "AWS_ACCESS_KEY_ID",
                                        MinioServer.ACCESS_KEY,
                                        "AWS_SECRET_ACCESS_KEY",
                                        MinioServer.SECRET_KEY,
                                        "AWS_EC2_METADATA_DISABLED",
                                        "true",
                                        "HOME",
                                        folder.toString())));
        for (int i = 0; i < 3; i++) {
            Node node =
                    new Node(
                            own(LoopDisk.make(folder, "disk-" + i, diskBytes))
                                    .root()
                                    .resolve("data"));
            nodes.add(node);
            parts.push(node::kill);
            node.start();
        }
        awaitWhole();
    }

    private <T extends AutoCloseable> T own(T part) {
        parts.push(part);
        return part;
    }

    void awaitWhole() {
        patiently()
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptions()
                .until(
                        () -> admin().status(),
                        status ->
                                status.controllerVoters().size() == 3
                                        && status.groups().troubles().isEmpty());
    }

    Node at(String address) {
        return nodes.stream()
                .filter(node -> node.address("LISTEN").equals(address))
                .findFirst()
                .orElseThrow();
    }

    private String addresses(String port, Predicate<Node> wanted) {
        return nodes.stream()
                .filter(wanted)
                .map(node -> node.address(port))
                .collect(Collectors.joining(","));
    }

    String bootstrap() {
        return addresses("KAFKA", _ -> true);
    }

    /** Returns the first thousand packs. */
    List<Entry> packs() {
        return unchecked(() -> bucket.list(admin().status().clusterId() + "/", "", 1_000)).stream()
                .filter(file -> file.name().endsWith(".pack"))
                .toList();
    }

    /** Connects a client of a team of its own, which may use one stream. */
    HadronClient team(String name, String stream) {
        apply(
                "Role",
                name,
                "allow: [{namespace: default, publish: [%1$s], consume: [%1$s]}]"
                        .formatted(stream));
        return connect(admin().access().createToken(name, List.of(name)).secret());
    }

    @Override
    public String url() {
        return "hadron://" + addresses("LISTEN", _ -> true);
    }

    @Override
    public String adminToken() {
        return "";
    }

    @Override
    public Duration timeout() {
        return PATIENCE;
    }

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }

    @Override
    public void say(String text) {}

    @Override
    public synchronized void close() {
        super.close();
        while (!parts.isEmpty()) {
            unchecked(() -> {
                parts.pop().close();
                return null;
            });
        }
    }
}
