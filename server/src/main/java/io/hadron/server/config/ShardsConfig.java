package io.hadron.server.config;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.DurationText;
import java.time.Duration;

/** The threads that own partitions, and their memory. */
public record ShardsConfig(
        @Setting(value = "0", doc = "Shard threads; 0 takes one per processor.") int count,
        @Setting(
                        value = "128MiB",
                        doc =
                                "Most memory for the newest batches, over all partitions. Above 1/16 of it, batches"
                                        + " that readers and replicas have passed leave after 4 s.")
                DataSize tailCache,
        @Setting(
                        value = "30s",
                        doc =
                                "A shard that makes no progress for this long hangs: the node ends"
                                        + " with code 73, and other nodes lead instead. Time does not count while the whole"
                                        + " process is suspended. 0s = never end the node.")
                Duration hangTimeout) {
    public ShardsConfig {
        Checks.range("shards.count", count, 0, 1024);
        Checks.range("shards.tailCache", tailCache, "1MiB", "1TiB");
        Checks.that(
                hangTimeout.isZero() || hangTimeout.compareTo(Duration.ofSeconds(1)) >= 0,
                "shards.hangTimeout must be 0s or at least 1s, it is "
                        + DurationText.formatInOneUnit(hangTimeout));
        Checks.range("shards.hangTimeout", hangTimeout, "0s", "1d");
    }

    /** The number of shard threads on this machine. */
    public int threads() {
        return count == 0 ? Math.max(1, Runtime.getRuntime().availableProcessors()) : count;
    }
}
