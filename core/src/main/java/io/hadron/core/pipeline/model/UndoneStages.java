package io.hadron.core.pipeline.model;

import io.hadron.core.model.PipelineSpec;
import java.util.BitSet;
import java.util.List;

/**
 * Tells which stages a compensation undoes, by the same edges as the warnings of a plan. Part of
 * the stored format.
 */
public record UndoneStages(PipelineSpec spec, WorkflowGraph graph) {
    /** Returns the positions of the stages; none for an ordinary stage, a wait or a reminder. */
    public List<Integer> by(int stage) {
        List<String> declared = spec.stages().get(stage).undoes();
        if (declared != null) {
            return declared.stream().map(spec::stageIndex).toList();
        }
        return !mayUndo(stage)
                ? List.of()
                : graph.order.stream()
                        .filter(this::isWork)
                        .filter(work -> gets(stage, work) || onlyFollows(stage, work))
                        .toList();
    }

    /**
     * Returns the stages that a compensation may undo. One without {@code undoes} and without edges
     * may find any earlier work by the instance's event. No stored state depends on this.
     */
    public BitSet atMostBy(int stage) {
        BitSet work = new BitSet();
        by(stage).forEach(work::set);
        if (work.isEmpty() && isUndeclared(stage) && mayUndo(stage)) {
            spec.past(stage).stream().filter(this::isWork).forEach(work::set);
        }
        return work;
    }

    /**
     * As {@link #by}, unless that finds no work for any compensation. One without {@code undoes} is
     * then presumed to undo the work before the stages that it names.
     */
    public List<Integer> presumablyBy(int stage) {
        if (!isUndeclared(stage)
                || !mayUndo(stage)
                || graph.order.stream().anyMatch(other -> !by(other).isEmpty())) {
            return by(stage);
        }
        BitSet before = new BitSet();
        graph.node(stage).named().forEach(named -> before.or(spec.past(named)));
        return before.stream().filter(this::isWork).boxed().toList();
    }

    /** Tells whether a stage is a compensation that does not say what it undoes. */
    public boolean isUndeclared(int stage) {
        return graph.recovering.get(stage)
                && spec.stages().get(stage).await() == null
                && spec.stages().get(stage).undoes() == null;
    }

    /** Tells whether a stage is neither a wait nor a compensation. */
    public boolean isWork(int stage) {
        return !graph.recovering.get(stage) && spec.stages().get(stage).await() == null;
    }

    private boolean mayUndo(int stage) {
        return graph.recovering.get(stage)
                && spec.stages().get(stage).await() == null
                && !reminds(stage);
    }

    private boolean gets(int stage, int work) {
        return graph.node(stage).sources().stream().anyMatch(source -> source.stage() == work);
    }

    /** An {@code after} counts only for work whose outputs no compensation gets. */
    private boolean onlyFollows(int stage, int work) {
        return spec.stages().get(stage).after().contains(spec.stages().get(work).name())
                && !graph.node(stage).named().contains(work)
                && graph.recovering.stream()
                        .noneMatch(other ->
                                mayUndo(other)
                                        && gets(other, work)
                                        && (spec.stages().get(other).undoes() == null
                                                || by(other).contains(work)));
    }

    /** Only the time limits of waits call a reminder, and ordinary work follows it. */
    private boolean reminds(int stage) {
        List<Integer> named = graph.node(stage).named();
        if (named.isEmpty()
                || !named.stream().allMatch(wait -> spec.stages().get(wait).awaitsEvent())) {
            return false;
        }
        BitSet later = new BitSet();
        later.set(stage);
        for (int other : graph.order) {
            if (spec.predecessors(spec.stages().get(other)).stream()
                    .map(spec::stageIndex)
                    .anyMatch(later::get)) {
                later.set(other);
            }
        }
        later.andNot(graph.recovering);
        return !later.isEmpty();
    }
}
