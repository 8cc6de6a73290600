package io.hadron.server.metrics;

import io.hadron.core.mirror.CopyState;
import io.hadron.proto.wire.MirrorStatus;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Collects the state of the mirrors for each scrape, over the partitions that this node leads. */
final class MirrorCollector implements MultiCollector {
    volatile Supplier<List<MirrorStatus>> source = List::of;

    @Override
    public MetricSnapshots collect() {
        var records =
                gauge("hadron_mirror_lag_records", "Offsets of the source that a mirror lacks");
        var seconds =
                gauge(
                        "hadron_mirror_lag_seconds",
                        "Time since a mirror held all that its source had");
        var stopped = gauge("hadron_mirror_stopped", "Partitions whose copy has stopped for good");
        var problems =
                gauge(
                        "hadron_mirror_problems",
                        "Partitions that reach their source, but have a problem");
        var lost =
                gauge(
                        "hadron_mirror_lost_offsets",
                        "Offsets that the source had deleted before they were copied");
        for (List<MirrorStatus> rows :
                source.get().stream()
                        .collect(Collectors.groupingBy(MirrorStatus::getStream))
                        .values()) {
            String[] name = rows.getFirst().getStream().split("/", 2);
            Labels labels =
                    Labels.of(
                            "link",
                            rows.getFirst().getLink(),
                            "namespace",
                            name[0],
                            "stream",
                            name[1]);
            // A partial sum would look like the whole.
            if (rows.stream().allMatch(MirrorStatus::hasSourceEnd)) {
                add(
                        records,
                        labels,
                        sum(rows, row -> Math.max(0, row.getSourceEnd() - row.getEnd())));
            }
            if (rows.stream().allMatch(MirrorStatus::hasEnd)) {
                add(lost, labels, sum(rows, MirrorStatus::getLostOffsets));
            }
            add(
                    seconds,
                    labels,
                    rows.stream().mapToLong(MirrorStatus::getLagMs).max().orElse(0) / 1000.0);
            add(stopped, labels, sum(rows, row -> CopyState.namesStop(row.getState()) ? 1 : 0));
            add(
                    problems,
                    labels,
                    sum(rows, row -> row.hasSourceEnd() && !row.getProblem().isEmpty() ? 1 : 0));
        }
        return MetricSnapshots.of(
                records.build(), seconds.build(), stopped.build(), lost.build(), problems.build());
    }

    private static double sum(List<MirrorStatus> rows, ToLongFunction<MirrorStatus> figure) {
        return (double) rows.stream().mapToLong(figure).sum();
    }

    private static GaugeSnapshot.Builder gauge(String name, String help) {
        return GaugeSnapshot.builder().name(name).help(help);
    }

    private static void add(GaugeSnapshot.Builder gauge, Labels labels, double value) {
        gauge.dataPoint(new GaugeDataPointSnapshot(value, labels, null));
    }
}
