package io.hadron.operations.pipeline;

import io.hadron.client.admin.PipelineInfo;
import io.hadron.client.admin.PipelineOverview;
import java.util.List;

/**
 * The figures of a pipeline, summed over the partitions that have answered.
 *
 * @param namespace the namespace of the pipeline
 * @param name its name in the namespace
 * @param input the stream that it reads, as namespace/name
 * @param revision the newest revision of its document
 * @param paused whether any partition is paused
 * @param lag records of the input that it has not read yet
 * @param open instances that have not ended
 * @param running open instances whose stages are under way
 * @param parked open instances with a parked stage; their other stages may run
 * @param started instances since the pipeline was created
 * @param done instances that have ended as DONE
 * @param cancelled instances that have ended as CANCELLED
 * @param deadLettered instances that have ended as DEAD_LETTERED
 * @param lost offsets that retention deleted before the pipeline had read them
 * @param unmatched events that matched no trigger
 * @param unplaced committed outputs that are not in their streams yet
 * @param waiting open instances that only wait for an event or a time
 * @param compensated instances that have ended after an onFailure stage took over
 * @param duplicates events that started no instance, because they were taken for duplicates
 * @param unclaimed events of an awaited type that no instance took
 * @param stages the figures of each stage
 * @param problems why outputs cannot be written, or events cannot be read
 * @param unanswered the partitions that are in no sum
 */
public record PipelineStatus(
        String namespace,
        String name,
        String input,
        long revision,
        boolean paused,
        long lag,
        long open,
        long running,
        long parked,
        long started,
        long done,
        long cancelled,
        long deadLettered,
        long lost,
        long unmatched,
        long unplaced,
        long waiting,
        long compensated,
        long duplicates,
        long unclaimed,
        List<StageFigures> stages,
        List<String> problems,
        List<Unanswered> unanswered) {

    /**
     * A partition that has not answered.
     *
     * @param partition of the input
     * @param reason why its figures are missing
     */
    public record Unanswered(int partition, String reason) {}

    public static PipelineStatus of(PipelineInfo info) {
        return of(PipelineOverview.of(info));
    }

    public static PipelineStatus of(PipelineOverview overview) {
        PipelineInfo info = overview.info();
        PipelineInfo.Instances instances = info.instances();
        int slash = info.name().indexOf('/');
        return new PipelineStatus(
                info.name().substring(0, slash),
                info.name().substring(slash + 1),
                info.input(),
                info.revision(),
                info.paused(),
                info.lag(),
                instances.open(),
                instances.running(),
                instances.parked(),
                instances.started(),
                instances.done(),
                instances.cancelled(),
                instances.deadLettered(),
                instances.lost(),
                instances.unmatched(),
                info.unplaced(),
                instances.waiting(),
                instances.compensated(),
                instances.duplicates(),
                instances.unclaimed(),
                info.stages().stream().map(stage -> StageFigures.of(stage, overview)).toList(),
                info.problems(),
                info.unanswered().entrySet().stream()
                        .map(each -> new Unanswered(each.getKey(), each.getValue()))
                        .toList());
    }
}
