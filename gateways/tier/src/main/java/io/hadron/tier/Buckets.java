package io.hadron.tier;

import io.hadron.objectstore.SharedDirectoryStore;
import io.hadron.objectstore.SharedStore;
import io.hadron.server.config.TierConfig;
import io.hadron.server.node.TierService;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Opens the bucket that {@code tier.url} names. */
public final class Buckets implements TierService {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Override
    public TierService.Bucket open(TierConfig config) {
        return open(config, System.getenv(), PATIENCE);
    }

    static StoreBucket open(TierConfig config, Map<String, String> environment, Duration patience) {
        if (config.isDirectory()) {
            SharedStore directory = new SharedDirectoryStore(Path.of(config.url()));
            return new StoreBucket(directory.location(), () -> directory, patience);
        }
        return new StoreBucket(
                config.url().replaceAll("/+$", ""), new S3Access(config, environment), patience);
    }
}
