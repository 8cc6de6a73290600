package io.hadron.bench.scale;

import io.hadron.core.cluster.machine.HeapNeed;
import io.hadron.core.model.Range;
import io.hadron.core.model.StreamSpec;
import picocli.CommandLine.Option;

/** The options that describe the cluster. */
final class Sizes {
    static final int REPLICAS = 3;

    @Option(names = "--nodes", description = "Nodes (${DEFAULT-VALUE}).")
    int nodes = 1_000;

    @Option(
            names = "--rack-size",
            description = "Nodes in a rack; at most a third of all (${DEFAULT-VALUE}).")
    int rackSize = 20;

    @Option(
            names = "--zones",
            description = "Zones, which get the racks in turn (${DEFAULT-VALUE}).")
    int zones = 3;

    @Option(
            names = "--partitions",
            description = "Partitions, with three replicas each (${DEFAULT-VALUE}).")
    int partitions = 1_000_000;

    @Option(names = "--stream-size", description = "Partitions of a stream (${DEFAULT-VALUE}).")
    int streamSize = 100;

    @Option(
            names = "--leaders",
            description =
                    "Partitions that the busy node leads at least, if there are as many (${DEFAULT-VALUE}).")
    int leaders = 10_000;

    @Option(
            names = "--groups",
            description = "Give each stream a consumer group, which doubles the control groups.")
    boolean groups;

    /** Throws IllegalArgumentException for sizes that cannot be run. */
    void check() {
        Range.check("--nodes", nodes, REPLICAS + 1, 1_000);
        Range.check("--rack-size", rackSize, 1, nodes / REPLICAS);
        Range.check("--zones", zones, 1, nodes);
        Range.check("--partitions", partitions, 1, 5_000_000);
        Range.check("--stream-size", streamSize, 1, StreamSpec.MAX_PARTITIONS);
        Range.check("--leaders", leaders, 1, 5_000_000);
        long need = (1_400L * partitions + 2_000L * (partitions / streamSize)) * (groups ? 2 : 1);
        if (need > Runtime.getRuntime().maxMemory()) {
            throw new IllegalArgumentException(
                    "these sizes need more heap: set HADRON_HEAP="
                            + HeapNeed.setting(need / 4 * 5));
        }
    }
}
