package io.hadron.server.metrics;

import io.hadron.proto.wire.TierPartitionStatus;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Sums the tiered partitions that this node leads by stream, for each scrape. */
record TierCollector(Supplier<List<TierPartitionStatus>> source) implements MultiCollector {

    private static final int MAX_STREAMS = 1_000;

    /** The pending bytes are -1 if a partition has not answered. */
    private record Sums(String stream, long bytes, long pendingBytes, long problems) {

        static Sums of(TierPartitionStatus row) {
            return new Sums(
                    row.getStream(),
                    row.getTierBytes(),
                    row.hasLocal() ? row.getLocal().getPendingBytes() : -1,
                    row.getTrouble().isEmpty() ? 0 : 1);
        }

        Sums plus(Sums other) {
            boolean known = pendingBytes >= 0 && other.pendingBytes >= 0;
            return new Sums(
                    stream,
                    bytes + other.bytes,
                    known ? pendingBytes + other.pendingBytes : -1,
                    problems + other.problems);
        }

        GaugeDataPointSnapshot point(long value) {
            String[] name = stream.split("/", 2);
            return new GaugeDataPointSnapshot(
                    (double) value, Labels.of("namespace", name[0], "stream", name[1]), null);
        }
    }

    @Override
    public MetricSnapshots collect() {
        var bytes =
                GaugeSnapshot.builder()
                        .name("hadron_tier_bytes")
                        .help("Size in the tier of a stream's partitions that this node leads");
        var pending =
                GaugeSnapshot.builder()
                        .name("hadron_tier_pending_bytes")
                        .help("Size of a stream's records that are not in the tier yet");
        var problems =
                GaugeSnapshot.builder()
                        .name("hadron_tier_problems")
                        .help("Partitions for which hadron tier status shows a problem");
        for (Sums stream : shown()) {
            bytes.dataPoint(stream.point(stream.bytes()));
            problems.dataPoint(stream.point(stream.problems()));
            if (stream.pendingBytes() >= 0) {
                pending.dataPoint(stream.point(stream.pendingBytes()));
            }
        }
        return MetricSnapshots.of(bytes.build(), pending.build(), problems.build());
    }

    /** Streams with problems come first, so that the limit hides no alert. */
    private List<Sums> shown() {
        return source.get().stream()
                .collect(Collectors.toMap(TierPartitionStatus::getStream, Sums::of, Sums::plus))
                .values()
                .stream()
                .sorted(
                        Comparator.comparingLong(Sums::problems)
                                .thenComparingLong(Sums::bytes)
                                .reversed())
                .limit(MAX_STREAMS)
                .toList();
    }
}
