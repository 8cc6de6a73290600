package io.hadron.server.metrics;

import io.hadron.control.quota.DiskQuotas;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.QualifiedName;
import io.hadron.proto.wire.MirrorStatus;
import io.hadron.proto.wire.RecordHold;
import io.hadron.proto.wire.ScheduleStatus;
import io.hadron.proto.wire.TierPartitionStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The meters of one node. Hot paths use plain adders; all other values are sampled by each scrape.
 * Never rename a meter. Any thread.
 */
public final class BrokerMetrics implements AutoCloseable {
    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics gc = new JvmGcMetrics();
    private final GroupLagCollector lag = new GroupLagCollector();
    private final ReplicationCollector replication = new ReplicationCollector();
    private final PerStreamCollector byStream = new PerStreamCollector();
    private final PipelineCollector pipelines = new PipelineCollector();
    private final MirrorCollector mirrors = new MirrorCollector();
    private final ScheduleCollector schedules = new ScheduleCollector();
    private final NetworkMeters network;
    private final StoreMeters store;
    private final StreamMeters streams;

    /** Makes and registers all meters. */
    public BrokerMetrics() {
        network = new NetworkMeters(this);
        store = new StoreMeters(this);
        streams = new StreamMeters(this);
        registry.getPrometheusRegistry().register(lag);
        registry.getPrometheusRegistry().register(replication);
        registry.getPrometheusRegistry().register(byStream);
        registry.getPrometheusRegistry().register(pipelines);
        registry.getPrometheusRegistry().register(mirrors);
        registry.getPrometheusRegistry().register(schedules);
        bindProcess();
    }

    /** Meters of connections and requests, fed by the network. */
    public NetworkMeters network() {
        return network;
    }

    /** Meters of commits and fsyncs, fed by the store. */
    public StoreMeters store() {
        return store;
    }

    /** Meters of produced and delivered records. */
    public StreamMeters streams() {
        return streams;
    }

    /** Meters of pipelines and their stages. */
    public PipelineCollector pipelines() {
        return pipelines;
    }

    /** Meters with the name of a stream. */
    public PerStreamCollector byStream() {
        return byStream;
    }

    /** Sets the source of the lag of consumer groups. Each scrape calls it on its own thread. */
    public void groupLag(Supplier<List<GroupLag>> source) {
        lag.source(source);
    }

    /** Sets the source of the state of mirrors. Each scrape calls it on its own thread. */
    public void mirrors(Supplier<List<MirrorStatus>> source) {
        mirrors.source = source;
    }

    public void schedules(Supplier<Map<QualifiedName, ScheduleStatus>> source) {
        schedules.source = source;
    }

    /** Registers the meters of the consumers that are in the way of retention. */
    public void holds(Supplier<List<RecordHold>> led) {
        registry.getPrometheusRegistry().register(new HoldCollector(led));
    }

    /** Registers the meters of a node with a tier. No source may wait for the bucket. */
    public void tier(
            Supplier<List<TierPartitionStatus>> led, LongSupplier requests, LongSupplier errors) {
        registry.getPrometheusRegistry().register(new TierCollector(led));
        counter("hadron.tier.requests", "Requests to the tier", requests);
        counter("hadron.tier.errors", "Requests to the tier that have failed", errors);
    }

    public void diskQuotas(Supplier<MetadataView> metadata, DiskQuotas quotas) {
        registry.getPrometheusRegistry().register(new DiskQuotaCollector(metadata, quotas));
    }

    /** Sets the sources of the state of replication. Each scrape calls them on its own thread. */
    public void replication(
            Supplier<List<PeerFigures>> peers, Supplier<ReplicationFigures> groups) {
        replication.source(peers, groups);
    }

    /** Registers a gauge. Each scrape samples the value; NaN if that fails. */
    public void gauge(String name, String help, DoubleSupplier value) {
        Gauge.builder(name, value::getAsDouble).description(help).register(registry);
    }

    /**
     * As {@link #gauge(String, String, DoubleSupplier)}, for one of several gauges with the same
     * name.
     */
    public void gauge(String name, String help, String label, String is, DoubleSupplier value) {
        Gauge.builder(name, value::getAsDouble).description(help).tag(label, is).register(registry);
    }

    /** Registers gauges for the direct memory of batches: allocated, and in use. */
    public void buffers(DoubleSupplier heldBytes, DoubleSupplier usedBytes) {
        String name = "hadron.memory.buffers.bytes";
        gauge(name, "Direct memory for batches", "state", "held", heldBytes);
        gauge(name, "Direct memory for batches", "state", "used", usedBytes);
    }

    /** Registers a counter that another class maintains. */
    public void counter(String name, String help, LongSupplier value) {
        // Micrometer holds the observed object weakly, and the function strongly.
        FunctionCounter.builder(name, registry, _ -> value.getAsLong())
                .description(help)
                .register(registry);
    }

    /**
     * Samples the main meters, for one caller: the latency covers the time since the last call. May
     * wait for the shards, as a scrape does.
     */
    public NodeFigures figures() {
        List<GroupLag> lags = lag.sample();
        List<GroupLag> ofConsumers =
                lags.stream()
                        .filter(group -> !group.group().startsWith("redrive-pipeline."))
                        .toList();
        var running = pipelines.sample();
        Map<String, Long> gauges =
                Map.of(
                        "lag",
                        ofConsumers.stream().mapToLong(GroupLag::messages).sum(),
                        "produceP99Micros",
                        streams.recentP99Micros(),
                        "connections",
                        network.connections(),
                        "diskUsedBytes",
                        value("hadron.store.disk.used.bytes"),
                        "diskFreeBytes",
                        value("hadron.store.disk.free.bytes"),
                        "residentBytes",
                        value("process.resident.memory.bytes"));
        return new NodeFigures(
                new NodeFigures.Row("", streams.totals(), gauges),
                byStream.rows(ofConsumers),
                GroupLagCollector.rows(lags),
                pipelines.stageRows(running),
                running.entrySet().stream().map(PipelineCollector::row).toList());
    }

    private long value(String gauge) {
        return (long) registry.get(gauge).gauge().value();
    }

    /** All meters as Prometheus text. */
    public String scrape() {
        return registry.scrape();
    }

    @Override
    public void close() {
        gc.close();
        registry.close();
    }

    /** Registers a counter with pairs of label and value. The caller must keep the adder. */
    public LongAdder adder(String name, String help, String... labels) {
        LongAdder adder = new LongAdder();
        FunctionCounter.builder(name, adder, LongAdder::sum)
                .description(help)
                .tags(Tags.of(labels))
                .register(registry);
        return adder;
    }

    LatencyHistogram latency(String name, String help) {
        LatencyHistogram histogram = LatencyHistogram.ofNanos();
        histograms(name, help, Map.of(Labels.EMPTY, histogram));
        return histogram;
    }

    LatencyHistogram sizes(String name, String help) {
        LatencyHistogram histogram = LatencyHistogram.ofSizes();
        histograms(name, help, Map.of(Labels.EMPTY, histogram));
        return histogram;
    }

    void histograms(String name, String help, Map<Labels, LatencyHistogram> histograms) {
        registry.getPrometheusRegistry().register(new HistogramCollector(name, help, histograms));
    }

    private void bindProcess() {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        gc.bindTo(registry);
        gauge(
                "process.resident.memory.bytes",
                "Resident memory of the process",
                ResidentMemory::bytes);
    }
}
