package io.hadron.server.config;

import io.hadron.core.model.DataSize;
import java.time.Duration;

/** The pace at which replicas that are behind catch up. */
public record ReplicationConfig(
        @Setting(
                        value = "256MiB",
                        doc =
                                "Bytes per second that this node reads from disk for nodes that are"
                                        + " behind, such as new nodes; 0 for no limit. Reads from memory"
                                        + " do not count.")
                DataSize catchUpRate,
        @Setting(
                        value = "20MiB",
                        doc =
                                "Bytes per second, beyond new writes, by which a replica catches up at least,"
                                        + " however busy this node is. Five and more replicas share the speed"
                                        + " of four. If clients write too much for that, their acknowledgements"
                                        + " are delayed, and take up to twice as long.")
                DataSize catchUpFloor,
        @Setting(
                        value = "20ms",
                        doc =
                                "While writes on this node take longer than this on average, it reads more slowly"
                                        + " for nodes that are behind, down to catchUpFloor. Where clients write"
                                        + " a lot, it slows down from a quarter of this time on.")
                Duration catchUpPatience) {
    public ReplicationConfig {
        Checks.that(
                catchUpRate.bytes() == 0 || catchUpRate.compareTo(DataSize.ofMib(1)) >= 0,
                "replication.catchUpRate must be 0B or at least 1MiB, it is " + catchUpRate);
        Checks.range("replication.catchUpFloor", catchUpFloor, "1MiB", "16GiB");
        Checks.range("replication.catchUpPatience", catchUpPatience, "1ms", "1m");
    }
}
