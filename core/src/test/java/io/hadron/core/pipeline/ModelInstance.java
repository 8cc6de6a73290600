package io.hadron.core.pipeline;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import java.util.List;
import java.util.stream.Stream;

/** An instance of the {@link PipelineModel}. */
final class ModelInstance {
    final InputEvent event;
    final PipelineSpec spec;
    final List<Stage> stages;

    /** QUEUED stands for all waiting phases; {@link ModelPipeline#phase} tells them apart. */
    InstancePhase phase = InstancePhase.QUEUED;

    /** The place in the line of its key; 0 = none. */
    long ticket;

    long dueMs;
    int hops;
    int run = 1;

    final class Stage {
        final StageSpec spec;
        StageState state = StageState.PENDING;
        int attempts;
        long dueMs;
        long deadlineMs;

        /** The token of the live task; 0 = none. */
        long token;

        Stage(StageSpec spec) {
            this.spec = spec;
        }

        ModelInstance instance() {
            return ModelInstance.this;
        }

        boolean canBegin() {
            return state == StageState.PENDING
                    && before().allMatch(stage -> stage.state == StageState.DONE);
        }

        boolean isOrFollows(String name) {
            return spec.name().equals(name) || before().anyMatch(stage -> stage.isOrFollows(name));
        }

        private Stream<Stage> before() {
            return spec.predecessors().stream().map(ModelInstance.this::stage);
        }

        void reset() {
            state = StageState.PENDING;
            attempts = 0;
            dueMs = 0;
            token = 0;
        }
    }

    ModelInstance(InputEvent event, PipelineSpec spec) {
        this.event = event;
        this.spec = spec;
        this.stages = spec.stages().stream().map(Stage::new).toList();
        this.hops = event.hops();
    }

    Stage stage(String name) {
        return stages.get(spec.stageIndex(name));
    }

    List<Stage> in(StageState state) {
        return stages.stream().filter(stage -> stage.state == state).toList();
    }

    /** Gives this state to the stages that can begin. */
    void begin(StageState state) {
        stages.stream().filter(Stage::canBegin).forEach(stage -> stage.state = state);
    }
}
