package io.hadron.server.metrics;

import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.StageFigures;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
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

    @Override
    public MetricSnapshots collect() {
        Map<Labels, List<PipelineFigures>> pipelines = new HashMap<>();
        Map<Labels, List<StageFigures>> stages = new HashMap<>();
        source.get()
                .forEach((name, parts) -> {
                    pipelines.put(labels(name), parts);
                    parts.forEach(part ->
                            part.getStagesList()
                                    .forEach(stage ->
                                            stages.computeIfAbsent(
                                                            labels(name)
                                                                    .add("stage", stage.getName()),
                                                            _ -> new ArrayList<>())
                                                    .add(stage)));
                });
        return MetricSnapshots.of(
                gauge(
                        "hadron_pipeline_lag_events",
                        "Records of the input that a pipeline has not looked at",
                        pipelines,
                        PipelineFigures::getLag,
                        Double::sum),
                gauge(
                        "hadron_pipeline_open_instances",
                        "Instances that have not ended",
                        pipelines,
                        PipelineFigures::getOpen,
                        Double::sum),
                gauge(
                        "hadron_pipeline_unplaced_outputs",
                        "Committed outputs that are not in their streams yet",
                        pipelines,
                        PipelineFigures::getUnplaced,
                        Double::sum),
                gauge(
                        "hadron_pipeline_lost_events",
                        "Offsets that retention deleted before a pipeline had read them",
                        pipelines,
                        PipelineFigures::getLost,
                        Double::sum),
                gauge(
                        "hadron_pipeline_unmatched_events",
                        "Events that matched no trigger of a pipeline",
                        pipelines,
                        PipelineFigures::getUnmatched,
                        Double::sum),
                gauge(
                        "hadron_stage_waiting",
                        "Tasks that wait for a worker or for their back-off",
                        stages,
                        StageFigures::getWaiting,
                        Double::sum),
                gauge(
                        "hadron_stage_running",
                        "Tasks at workers",
                        stages,
                        StageFigures::getInFlight,
                        Double::sum),
                gauge(
                        "hadron_stage_parked",
                        "Instances that are parked at a stage",
                        stages,
                        StageFigures::getParked,
                        Double::sum),
                gauge(
                        "hadron_stage_workers",
                        "Workers of a stage",
                        stages,
                        StageFigures::getWorkersCount,
                        Math::max),
                gauge(
                        "hadron_stage_oldest_seconds",
                        "Time since the oldest unfinished task became ready",
                        stages,
                        stage -> stage.getOldestAgeMs() / 1e3,
                        Math::max),
                histogram());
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

    private static Labels labels(String pipeline) {
        int slash = pipeline.indexOf('/');
        return Labels.of(
                "namespace",
                pipeline.substring(0, slash),
                "pipeline",
                pipeline.substring(slash + 1));
    }

    private static <T> MetricSnapshot gauge(
            String name,
            String help,
            Map<Labels, List<T>> parts,
            ToDoubleFunction<T> figure,
            DoubleBinaryOperator join) {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
        parts.forEach((labels, each) ->
                gauge.dataPoint(
                        new GaugeDataPointSnapshot(
                                each.stream().mapToDouble(figure).reduce(0, join), labels, null)));
        return gauge.build();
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
                                        labels(attempts.pipeline)
                                                .add("stage", attempts.stage)
                                                .add("outcome", attempts.done ? "done" : "failed"))
                                .build()));
        return histogram.build();
    }
}
