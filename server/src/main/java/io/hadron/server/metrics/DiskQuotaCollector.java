package io.hadron.server.metrics;

import io.hadron.control.quota.DiskQuotas;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.function.Supplier;

/** Collects the disk quotas of namespaces and their use, for each scrape. */
record DiskQuotaCollector(Supplier<MetadataView> metadata, DiskQuotas quotas)
        implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        var used =
                GaugeSnapshot.builder()
                        .name("hadron_namespace_disk_used_bytes")
                        .help(
                                "One copy of the records of a namespace with a disk quota, in the whole cluster");
        var allowed =
                GaugeSnapshot.builder()
                        .name("hadron_namespace_disk_quota_bytes")
                        .help("The disk quota of a namespace");
        for (NamespaceInfo namespace : metadata.get().namespaces()) {
            if (namespace.maxDisk() != null) {
                Labels labels = Labels.of("namespace", namespace.name().value());
                used.dataPoint(
                        new GaugeDataPointSnapshot(
                                (double) quotas.usedBytes(namespace.id()), labels, null));
                allowed.dataPoint(
                        new GaugeDataPointSnapshot(
                                (double) namespace.maxDisk().bytes(), labels, null));
            }
        }
        return MetricSnapshots.of(used.build(), allowed.build());
    }
}
