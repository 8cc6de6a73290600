package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.model.WorkflowGraph.Source;
import io.hadron.core.pipeline.state.StageRun.State;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the compensation that an unpacked instance owes. Part of the stored format. */
record OwedCompensation(PipelineInstance instance, DerivedStageStates states) {
    private WorkflowGraph graph() {
        return instance.graph.flow;
    }

    /** Tells whether a compensation is due, or may become due by a stage that has begun. */
    boolean holdLetter() {
        for (int stage : graph().order) {
            StageRun run = instance.runs[stage];
            if (run == null
                    ? isDue(stage) || withheld(stage) != null
                    : run.tasks().stream().anyMatch(this::holdsLetter)) {
                return true;
            }
        }
        return false;
    }

    private boolean isDue(int stage) {
        return graph().recovering.get(stage)
                && !states.of(stage).isEnded()
                && (states.isCalled(stage)
                        || graph().node(stage).needs().stream()
                                .anyMatch(need ->
                                        graph().recovering.get(need.stage())
                                                && states.isPresent(need)));
    }

    private boolean holdsLetter(StageRun task) {
        if (task.state.isEnded() || (task.is(StageRunFlag.LETTER) && !task.awaitsResult())) {
            return false;
        }
        if (graph().recovering.get(task.stage) || task.awaitsResult() || task.isCalling()) {
            return true;
        }
        // A parked stage with a compensation may call it after an operator's order.
        boolean mayEnd = task.state != State.WAITING || task.dueMs > 0;
        return mayEnd && (task.needsOutcome() || !graph().node(task.stage).handlers().isEmpty());
    }

    /**
     * Returns the absent output that skips a called compensation, although its stage has done work
     * that only this compensation would undo; or null.
     */
    @Nullable Source withheld(int stage) {
        if (states.of(stage) != State.SKIPPED
                || !states.isCalled(stage)
                || instance.graph.stage(stage).each() != null
                || instance.graph.stage(stage).await() != null) {
            return null;
        }
        List<Source> needs = graph().node(stage).needs();
        List<Source> absent = needs.stream().filter(states::isLeftOut).toList();
        return !absent.isEmpty() && absent.stream().allMatch(need -> staysDone(need.stage(), needs))
                ? absent.getFirst()
                : null;
    }

    boolean staysDone(int work, List<Source> needs) {
        return !graph().recovering.get(work)
                && gets(needs, work)
                && graph().recovering.stream()
                        .noneMatch(other ->
                                instance.runs[other] != null
                                        && gets(graph().node(other).sources(), work));
    }

    private boolean gets(List<Source> sources, int stage) {
        return sources.stream()
                .anyMatch(source -> source.stage() == stage && states.isPresent(source));
    }
}
