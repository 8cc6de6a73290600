package io.hadron.server.metrics;

import io.hadron.proto.wire.RecordHold;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.function.Supplier;

/** Shows the consumers that are in the way of retention. Other consumers have no series. */
record HoldCollector(Supplier<List<RecordHold>> source) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        var held =
                GaugeSnapshot.builder()
                        .name("hadron_retention_held_records")
                        .help("Records that a consumer keeps beyond their retention.time");
        var lost =
                GaugeSnapshot.builder()
                        .name("hadron_retention_lost_records")
                        .help("Records lost by a consumer that retention.size has overtaken");
        for (RecordHold hold : source.get()) {
            String[] name = hold.getStream().split("/", 2);
            Labels labels =
                    Labels.of("namespace", name[0], "stream", name[1], "holder", hold.getHolder());
            held.dataPoint(new GaugeDataPointSnapshot((double) hold.getHeld(), labels, null));
            lost.dataPoint(new GaugeDataPointSnapshot((double) hold.getLost(), labels, null));
        }
        return MetricSnapshots.of(held.build(), lost.build());
    }
}
