package io.hadron.core.pipeline.decide;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.UndoneStages;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.RevisionGraph;
import io.hadron.core.pipeline.state.StageRun;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks from which stages an ended instance may run again.
 *
 * @param newest null = the edges stand in for {@code undoes}. Otherwise a compensation may have
 *     that field in this revision, and needs it unless it gets the outputs of all that it may undo
 * @param called a child's compensations always need the field
 */
record RerunCheck(
        PipelineInstance instance,
        RevisionGraph graph,
        @Nullable PipelineSpec newest,
        boolean called) {
    /** Returns why a rerun from the stage is refused, with advice; or null. */
    @Nullable String misfit(int stage) {
        String reason = obstacle(stage);
        String undeclared = called || reason == null ? undeclared(stage) : null;
        if (undeclared != null) {
            return "the compensation %1$s lacks 'undoes', so a rerun could skip work that it has undone. Name the stages that %1$s undoes, or write 'undoes: []' if it undoes nothing, apply the document, and repeat the rerun"
                    .formatted(undeclared);
        }
        if (reason == null) {
            return null;
        }
        for (int earlier : graph.flow.order.reversed()) {
            if (graph.from(earlier).get(stage) && obstacle(earlier) == null) {
                return reason + "; rerun from " + graph.stage(earlier).name();
            }
        }
        return reason + "; rerun all stages";
    }

    /** Returns a compensation that may have undone work which the rerun would keep; or null. */
    private @Nullable String undeclared(int stage) {
        if (newest == null || graph.flow.recovering.get(stage)) {
            return null;
        }
        UndoneStages rule = new UndoneStages(graph.spec(), graph.flow);
        BitSet anew = graph.from(stage);
        if (graph.flow.order.stream()
                .noneMatch(work -> rule.isWork(work) && hasDoneTask(work) && !anew.get(work))) {
            return null;
        }
        for (int each : graph.flow.order) {
            if (rule.isUndeclared(each)
                    && hasDoneTask(each)
                    && declared(each) == null
                    && (called || (anew.get(each) && reachesKeptWork(rule, each, anew)))) {
                return graph.stage(each).name();
            }
        }
        return null;
    }

    /** The work whose outputs a compensation gets is left to {@link #undoneBefore}. */
    private boolean reachesKeptWork(UndoneStages rule, int compensation, BitSet anew) {
        BitSet work = rule.atMostBy(compensation);
        work.andNot(anew);
        graph.flow.node(compensation).sources().forEach(source -> work.clear(source.stage()));
        return work.stream().anyMatch(this::hasDoneTask);
    }

    /** Returns {@code undoes} of a compensation, which only the newest revision may have. */
    private @Nullable List<String> declared(int compensation) {
        StageSpec own = graph.stage(compensation);
        PipelineSpec later = newest;
        if (own.undoes() != null || later == null || later.stageIndex(own.name()) < 0) {
            return own.undoes();
        }
        List<String> added = later.stages().get(later.stageIndex(own.name())).undoes();
        return added != null && added.stream().allMatch(name -> graph.spec().stageIndex(name) >= 0)
                ? added
                : null;
    }

    private @Nullable String obstacle(int stage) {
        String broken = brokenBefore(stage);
        return broken != null
                ? "the earlier stage " + broken + " is not done"
                : undoneBefore(stage);
    }

    /** A rerun behind a failed stage would repeat nothing but the compensation. */
    private @Nullable String brokenBefore(int stage) {
        BitSet needed = new BitSet();
        needed.set(stage);
        String first = null;
        for (int each : graph.flow.order.reversed()) {
            StageRun run = instance.stageRun(each);
            if (needed.get(each) && each != stage && run != null && run.state().isBroken()) {
                first = run.spec().name();
            }
            if (needed.get(each) && graph.flow.node(each).named().isEmpty()) {
                Arrays.stream(graph.predecessors(each)).forEach(needed::set);
            }
        }
        return first;
    }

    /** A rerun behind a refunded charge would ship without payment, or refund again. */
    private @Nullable String undoneBefore(int stage) {
        BitSet recovering = graph.flow.recovering;
        if (recovering.get(stage)) {
            return null;
        }
        BitSet anew = graph.from(stage);
        for (int each = 0; each < graph.size(); each++) {
            StageRun run = instance.stageRun(each);
            if (run != null
                    && anew.get(run.stage())
                    && recovering.get(run.stage())
                    && run.has(StageRun.State.DONE)) {
                for (int work : undoneBy(run)) {
                    if (!anew.get(work)) {
                        return run.spec().name() + " may have undone " + graph.stage(work).name();
                    }
                }
            }
        }
        return null;
    }

    private List<Integer> undoneBy(StageRun compensation) {
        List<String> declared = declared(compensation.stage());
        return declared != null
                ? declared.stream().map(graph.spec()::stageIndex).filter(this::hasDoneTask).toList()
                : graph.flow.node(compensation.stage()).sources().stream()
                        .filter(this::isWork)
                        .map(WorkflowGraph.Source::stage)
                        .toList();
    }

    private boolean hasDoneTask(int stage) {
        StageRun run = instance.stageRun(stage);
        return run != null && run.has(StageRun.State.DONE);
    }

    private boolean isWork(WorkflowGraph.Source source) {
        StageRun run = instance.stageRun(source.stage());
        return run != null
                && run.gives(source.output())
                && run.spec().await() == null
                && !graph.flow.recovering.get(run.stage());
    }
}
