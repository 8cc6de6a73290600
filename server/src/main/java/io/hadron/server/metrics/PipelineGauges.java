package io.hadron.server.metrics;

import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.StageFigures;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleFunction;

/** Converts the figures of partitions to the gauges of pipelines and their stages. */
final class PipelineGauges {

    private PipelineGauges() {}

    static List<MetricSnapshot> of(Map<String, List<PipelineFigures>> sample) {
        Map<Labels, List<PipelineFigures>> pipelines = new HashMap<>();
        Map<Labels, List<StageFigures>> stages = new HashMap<>();
        for (var pipeline : sample.entrySet()) {
            Labels labels = labels(pipeline.getKey());
            pipelines.put(labels, pipeline.getValue());
            for (PipelineFigures part : pipeline.getValue()) {
                for (StageFigures stage : part.getStagesList()) {
                    stages.computeIfAbsent(
                                    labels.add("stage", stage.getName()), _ -> new ArrayList<>())
                            .add(stage);
                }
            }
        }
        // A wait must not trigger alerts on missing workers or old tasks.
        Map<Labels, List<StageFigures>> worked = new HashMap<>(stages);
        worked.values().removeIf(parts -> parts.stream().noneMatch(PipelineGauges::needsWorker));
        Map<Labels, List<PipelineFigures>> counted = new HashMap<>(pipelines);
        counted.values().removeIf(parts -> parts.stream().anyMatch(PipelineFigures::getLagIsBound));
        return List.of(
                sum(
                        "hadron_pipeline_lag_events",
                        "Records of the input that a pipeline has not looked at",
                        counted,
                        PipelineFigures::getLag),
                sum(
                        "hadron_pipeline_open_instances",
                        "Instances that have not ended",
                        pipelines,
                        PipelineFigures::getOpen),
                sum(
                        "hadron_pipeline_instance_rows",
                        "Open instances that rest on disk, outside the heap",
                        pipelines,
                        PipelineFigures::getRows),
                sum(
                        "hadron_pipeline_unplaced_outputs",
                        "Committed outputs that are not in their streams yet",
                        pipelines,
                        PipelineFigures::getUnplaced),
                sum(
                        "hadron_pipeline_lost_events",
                        "Offsets that retention deleted before a pipeline had read them",
                        pipelines,
                        PipelineFigures::getLost),
                sum(
                        "hadron_pipeline_unmatched_events",
                        "Events that matched no trigger of a pipeline",
                        pipelines,
                        PipelineFigures::getUnmatched),
                sum(
                        "hadron_pipeline_waiting_instances",
                        "Open instances that only wait for an event or a time",
                        pipelines,
                        PipelineFigures::getAwaiting),
                sum(
                        "hadron_pipeline_compensated_instances",
                        "Instances that ended after a failure and its compensation",
                        pipelines,
                        PipelineFigures::getCompensated),
                sum(
                        "hadron_pipeline_duplicate_events",
                        "Events that started no instance, because their key had an open one",
                        pipelines,
                        PipelineFigures::getDuplicates),
                sum(
                        "hadron_pipeline_unclaimed_events",
                        "Events of an awaited type that no instance took",
                        pipelines,
                        PipelineFigures::getUnclaimed),
                sum(
                        "hadron_pipeline_offered_events",
                        "Events that still look for an instance",
                        pipelines,
                        PipelineFigures::getOffered),
                sum(
                        "hadron_pipeline_forwarded_events",
                        "Events that reached an instance from another partition, or came early",
                        pipelines,
                        PipelineFigures::getForwarded),
                sum(
                        "hadron_pipeline_twin_instances",
                        "Instances that evaded unique, because their key was open in another partition",
                        pipelines,
                        part -> strays(part, "TWIN")),
                sum(
                        "hadron_pipeline_untyped_events",
                        "Records without a type whose key had a waiting instance",
                        pipelines,
                        part -> strays(part, "UNTYPED")),
                sum(
                        "hadron_stage_awaiting",
                        "Instances that wait at a stage for an event or a time",
                        stages,
                        StageFigures::getAwaiting),
                sum(
                        "hadron_stage_skipped",
                        "Ended instances that skipped a stage",
                        stages,
                        StageFigures::getSkipped),
                sum(
                        "hadron_stage_postponed",
                        "Attempts that a handler answered with later",
                        stages,
                        StageFigures::getPostponed),
                sum(
                        "hadron_stage_waiting",
                        "Tasks that wait for a worker or for their back-off",
                        stages,
                        StageFigures::getWaiting),
                sum(
                        "hadron_stage_held_back",
                        "Due tasks that wait for the limit of their stage",
                        stages,
                        StageFigures::getHeldBack),
                sum("hadron_stage_running", "Tasks at workers", stages, StageFigures::getInFlight),
                sum(
                        "hadron_stage_parked",
                        "Instances or items that are parked at a stage",
                        stages,
                        StageFigures::getParked),
                max(
                        "hadron_stage_workers",
                        "Workers of a stage",
                        worked,
                        StageFigures::getWorkersCount),
                max(
                        "hadron_stage_oldest_seconds",
                        "Time since the oldest unfinished task became ready",
                        worked,
                        stage -> stage.getOldestAgeMs() / 1e3));
    }

    private static long strays(PipelineFigures part, String kind) {
        return part.getStraysList().stream()
                .filter(stray -> stray.getKind().equals(kind))
                .mapToLong(stray -> stray.getCount())
                .sum();
    }

    /** A wait may still have the tasks of an older revision. */
    private static boolean needsWorker(StageFigures stage) {
        return !stage.getWait() || stage.getWaiting() + stage.getInFlight() > 0;
    }

    private static <T> MetricSnapshot sum(
            String name, String help, Map<Labels, List<T>> parts, ToDoubleFunction<T> figure) {
        return gauge(name, help, parts, figure, Double::sum);
    }

    private static <T> MetricSnapshot max(
            String name, String help, Map<Labels, List<T>> parts, ToDoubleFunction<T> figure) {
        return gauge(name, help, parts, figure, Math::max);
    }

    static Labels labels(String pipeline) {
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
}
