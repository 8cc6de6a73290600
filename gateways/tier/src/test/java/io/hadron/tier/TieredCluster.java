package io.hadron.tier;

import io.hadron.launch.FileTrees;
import io.hadron.objectstore.SharedDirectoryStore;
import io.hadron.operations.Call;
import io.hadron.server.fixture.InProcessCluster;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** Nodes in this process with a tier in a directory. Nodes count from 1. */
public final class TieredCluster extends InProcessCluster implements Call {
    public static final String KAFKA = "kafka.enabled=true";
    public static final String SECURED = "security.mode=required";

    /** The tier. It is deleted at the close. */
    public final Path directory;

    public final BucketFaults bucket;

    public TieredCluster(int nodes, String... settings) {
        this(newTier(), nodes, settings);
    }

    private TieredCluster(Path directory, int nodes, String[] settings) {
        super(
                nodes,
                withDefaults(
                        settings,
                        "tier.url=" + directory,
                        "tier.deleteAfter=0s",
                        "storage.retentionInterval=100ms",
                        "kafka.initialRebalanceDelay=0s",
                        "network.heartbeat=30s"));
        this.directory = directory;
        this.bucket = BucketFaults.BY_URL.get(directory.toString());
    }

    private static Path newTier() {
        Path directory = unchecked(() -> Files.createTempDirectory("hadron-tier"));
        BucketFaults.BY_URL.put(directory.toString(), new BucketFaults());
        return directory;
    }

    /**
     * One node with Kafka's listener that all tests share. Do not close it, and heal its bucket
     * after a fault.
     */
    public static TieredCluster shared() {
        return shared(TieredCluster.class, "tiered", () -> new TieredCluster(1, KAFKA));
    }

    /** Returns the addresses for Kafka's clients. */
    public String bootstrap() {
        return addresses(InProcessNode::kafkaPort);
    }

    /** Returns the packs of all streams, in the order of their names. */
    public List<Path> packs() {
        try (var store = new SharedDirectoryStore(directory);
                var homes = Files.newDirectoryStream(directory, Files::isDirectory)) {
            List<Path> packs = new ArrayList<>();
            for (Path home : homes) {
                store.list(home.getFileName() + "/", "", Integer.MAX_VALUE).stream()
                        .filter(file -> file.name().endsWith(".pack"))
                        .forEach(file -> packs.add(directory.resolve(file.name())));
            }
            return packs;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        bucket.heal();
        BucketFaults.BY_URL.remove(directory.toString());
        try {
            FileTrees.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
