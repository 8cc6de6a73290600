package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.state.PackedInstance;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.state.StageRun.State;
import io.hadron.core.pipeline.view.PipelineView;
import java.util.List;

/** Compares the counts of the stages with the runs of the instances. */
final class StageCounts {
    private StageCounts() {}

    static void check(PipelineView view, PartitionPipeline stored) {
        List<StageRun> all = tasks(stored);
        for (PipelineView.Stage stage : view.stages()) {
            List<StageRun> tasks =
                    all.stream().filter(task -> task.spec().name().equals(stage.name())).toList();
            assertThat(tasks)
                    .filteredOn(StageRun::isActive)
                    .hasSize(stage.waiting() + stage.inFlight());
            assertThat(tasks)
                    .filteredOn(task -> task.state() == State.WAITING)
                    .hasSize(stage.awaiting());
            assertThat(tasks)
                    .filteredOn(task -> task.state() == State.PARKED)
                    .hasSize(stage.parked())
                    .filteredOn(StageRun::isUncertain)
                    .hasSize(view.uncertain(stage.name()));
        }
    }

    static List<StageRun> tasks(PartitionPipeline pipeline) {
        return pipeline.instances.resident().values().stream()
                .flatMap(instance -> PackedInstance.readable(instance).tasks().stream())
                .toList();
    }
}
