package io.hadron.system.tier;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.client.HadronClient;
import io.hadron.fixtures.disk.LoopDisk;
import io.hadron.fixtures.node.RealNode;
import io.hadron.fixtures.node.RealNodes;
import io.hadron.fixtures.s3.MinioServer;
import io.hadron.launch.FileTrees;
import io.hadron.launch.Jvm;
import io.hadron.objectstore.ObjectStore.Entry;
import io.hadron.objectstore.SharedS3Store;
import io.hadron.operations.Call;
import io.hadron.server.fixture.InProcessBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** Three node processes with small disks, heaps of 256 MiB, and a tier in MinIO. */
final class MinioCluster extends InProcessBroker implements Call {
    private static final String URL = "s3://bucket/tier";
    private static final Path LOGS = Path.of("target", "tier-nodes");

    RealNodes nodes;
    CountingProxy proxy;

    /** The tier, without the proxy. */
    SharedS3Store bucket;

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();

    /** The caller closes the cluster even if this fails. */
    void start(Path folder, long diskBytes) throws IOException, InterruptedException {
        assumeTrue(LoopDisk.missing() == null, LoopDisk::missing);
        FileTrees.delete(LOGS);
        Files.createDirectories(LOGS);
        MinioServer minio = own(new MinioServer(folder.resolve("minio")));
        proxy = own(new CountingProxy(minio.port()));
        Path keys = MinioServer.credentials(folder.resolve("keys"));
        bucket =
                own(
                        new SharedS3Store(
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
        nodes = new RealNodes(folder);
        for (int i = 1; i <= 3; i++) {
            Path data = own(LoopDisk.make(folder, "disk-" + i, diskBytes)).root().resolve("data");
            own(nodes.add(data))
                    .jvmFlags(Jvm.flags("@../../packaging/jvm/server.args", "-Xmx256m"))
                    .withKafka()
                    .logTo(LOGS.resolve("node-" + i + ".log"))
                    .set("HADRON_SECURITY_MODE", "mixed")
                    .set("HADRON_TIER_URL", URL)
                    .set("HADRON_TIER_ENDPOINT", proxy.url())
                    .set("HADRON_TIER_CREDENTIALS", keys.toString())
                    .start();
        }
        // The founder must join the others when it has lost its disk.
        nodes.node(1)
                .set(
                        "HADRON_CLUSTER_JOIN",
                        nodes.node(2).address() + "," + nodes.node(3).address());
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

    RealNode at(String address) {
        return nodes.all().stream()
                .filter(node -> node.address().equals(address))
                .findFirst()
                .orElseThrow();
    }

    String bootstrap() {
        return nodes.kafkaAddresses();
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
        return "hadron://" + nodes.addresses();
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
