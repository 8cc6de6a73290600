package io.hadron.server.metrics;

import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.StageFigures;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Collects the meters of pipelines and their stages, for the partitions that this node leads. Any
 * thread.
 */
public final class PipelineCollector implements MultiCollector {
    /** The most histograms; further stages and outcomes get none. */
    private static final int MAX_HISTOGRAMS = 2_000;

    private static final double[] SECONDS = {
        0.001, 0.005, 0.025, 0.1, 0.5, 2.5, 10, 60, 300, 3_600, Double.POSITIVE_INFINITY
    };

    private final Map<Attempts, AtomicLongArray> durations = new ConcurrentHashMap<>();
    private final LongAdder decoded = new LongAdder();
    private volatile Supplier<Map<String, List<PipelineFigures>>> source = Map::of;

    private record Attempts(String pipeline, String stage, boolean done) {}

    PipelineCollector() {}

    /**
     * Sets the source of the figures: those of each partition, by the pipeline's name. Each scrape
     * calls it on its own thread.
     */
    public void source(Supplier<Map<String, List<PipelineFigures>>> supplier) {
        source = supplier;
    }

    /** Counts an attempt whose end a worker has reported. */
    public void ended(String pipeline, String stage, boolean done, long millis) {
        // The last counter is the sum.
        AtomicLongArray counts =
                durations.computeIfAbsent(
                        new Attempts(pipeline, stage, done),
                        _ ->
                                durations.size() < MAX_HISTOGRAMS
                                        ? new AtomicLongArray(SECONDS.length + 1)
                                        : null);
        if (counts != null) {
            int bucket = 0;
            while (millis / 1e3 > SECONDS[bucket]) {
                bucket++;
            }
            counts.incrementAndGet(bucket);
            counts.addAndGet(SECONDS.length, Math.max(0, millis));
        }
    }

    /** Counts resting instances that any replica on this node has decoded. */
    public void decoded(long count) {
        decoded.add(count);
    }

    @Override
    public MetricSnapshots collect() {
        List<MetricSnapshot> all = new ArrayList<>(PipelineGauges.of(source.get()));
        all.add(histogram());
        all.add(
                CounterSnapshot.builder()
                        .name("hadron_pipeline_instances_decoded")
                        .help(
                                "Resting instances that this node has decoded from snapshots and rows")
                        .dataPoint(
                                CounterSnapshot.CounterDataPointSnapshot.builder()
                                        .value(decoded.doubleValue())
                                        .build())
                        .build());
        return new MetricSnapshots(all);
    }

    Map<String, List<PipelineFigures>> sample() {
        return source.get();
    }

    static NodeFigures.Row row(Map.Entry<String, List<PipelineFigures>> pipeline) {
        var row =
                new NodeFigures.Row(
                        "Pipeline/" + pipeline.getKey(),
                        Map.of(),
                        new HashMap<>(),
                        new HashMap<>());
        for (PipelineFigures part : pipeline.getValue()) {
            row.gauges().merge("lag", part.getLag(), Long::sum);
            row.gauges().merge("open", part.getOpen(), Long::sum);
            row.gauges().merge("parked", part.getParked(), Long::sum);
            row.replicated()
                    .put(
                            part.getPartition(),
                            Map.of("started", part.getStarted(), "done", part.getDone()));
        }
        if (pipeline.getValue().stream().anyMatch(PipelineFigures::getLagIsBound)) {
            row.gauges().remove("lag");
        }
        return row;
    }

    /** A stage keeps its counters while this node leads none of its partitions. */
    List<NodeFigures.Row> stageRows(Map<String, List<PipelineFigures>> sample) {
        Map<String, NodeFigures.Row> rows = new HashMap<>();
        for (var pipeline : sample.entrySet()) {
            for (PipelineFigures part : pipeline.getValue()) {
                for (StageFigures stage : part.getStagesList()) {
                    Map<String, Long> gauges =
                            row(rows, pipeline.getKey(), stage.getName()).gauges();
                    gauges.merge("waiting", stage.getWaiting(), Long::sum);
                    gauges.merge("running", stage.getInFlight(), Long::sum);
                    gauges.merge("parked", stage.getParked(), Long::sum);
                }
            }
        }
        durations.forEach((attempts, counts) -> {
            long ended = IntStream.range(0, SECONDS.length).mapToLong(counts::get).sum();
            row(rows, attempts.pipeline, attempts.stage)
                    .counters()
                    .put(attempts.done ? "done" : "failed", ended);
        });
        return List.copyOf(rows.values());
    }

    private static NodeFigures.Row row(
            Map<String, NodeFigures.Row> rows, String pipeline, String stage) {
        return rows.computeIfAbsent(
                "Pipeline/" + pipeline + "/" + stage,
                name ->
                        new NodeFigures.Row(
                                name,
                                new HashMap<>(Map.of("done", 0L, "failed", 0L)),
                                new HashMap<>()));
    }

    private MetricSnapshot histogram() {
        HistogramSnapshot.Builder histogram =
                HistogramSnapshot.builder()
                        .name("hadron_stage_duration_seconds")
                        .help("Time of the attempts whose end a worker has reported");
        durations.forEach((attempts, counts) ->
                histogram.dataPoint(
                        HistogramDataPointSnapshot.builder()
                                .classicHistogramBuckets(
                                        ClassicHistogramBuckets.of(
                                                SECONDS,
                                                IntStream.range(0, SECONDS.length)
                                                        .mapToLong(counts::get)
                                                        .toArray()))
                                .sum(counts.get(SECONDS.length) / 1e3)
                                .labels(
                                        PipelineGauges.labels(attempts.pipeline)
                                                .add("stage", attempts.stage)
                                                .add("outcome", attempts.done ? "done" : "failed"))
                                .build()));
        return histogram.build();
    }
}
