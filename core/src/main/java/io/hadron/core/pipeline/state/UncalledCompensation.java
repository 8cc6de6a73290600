package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.UndoneStages;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.model.WorkflowGraph.Source;
import io.hadron.core.pipeline.state.StageRun.State;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a compensation that a cancellation has not called, although the work that it undoes is
 * done. The graph does not tell whether the stopped stages were to deliver that work or only to
 * follow it up, so an operator decides. Part of the stored format.
 *
 * @param states of an unpacked instance whose stages have all ended
 */
record UncalledCompensation(PipelineInstance instance, DerivedStageStates states) {
    /** The stage to park, and the reason, which tools recognize by its beginning. */
    record Question(int handler, String reason) {}

    @Nullable Question find() {
        if (!instance.graph.rules.hasSafeDefaults() || !instance.requireFlow().cancelling) {
            return null;
        }
        // Of two branches, the one whose outputs exist comes first.
        List<Integer> handlers =
                graph().order.stream()
                        .filter(stage -> isUncalled(stage) && hasInputs(stage))
                        .sorted(Comparator.comparingInt(stage -> leftOut(stage).size()))
                        .toList();
        for (int handler : handlers) {
            OptionalInt work = workOf(handler).filter(this::stands).findFirst();
            OptionalInt stopped =
                    IntStream.range(0, instance.graph.size())
                            .filter(stage -> wasOpen(stage) && !letsStand(stage, handler))
                            .findFirst();
            if (work.isPresent() && stopped.isPresent()) {
                return new Question(
                        handler,
                        "undecided: the cancellation stopped %s, which %s does not list. A retry undoes %s; cancel --abandon lets it stand"
                                .formatted(
                                        name(stopped.getAsInt()),
                                        name(handler),
                                        name(work.getAsInt())));
            }
        }
        return null;
    }

    private WorkflowGraph graph() {
        return instance.graph.flow;
    }

    private String name(int stage) {
        return instance.graph.stage(stage).name();
    }

    private List<Integer> named(int stage) {
        return graph().node(stage).named();
    }

    private List<Integer> undoneBy(int stage) {
        return new UndoneStages(instance.graph.spec(), graph()).presumablyBy(stage);
    }

    /** A stage that names only compensations reacts to their failure, and never to a cancel. */
    private boolean isUncalled(int stage) {
        return graph().recovering.get(stage)
                && instance.runs[stage] == null
                && !states.isCalled(stage)
                && named(stage).stream().anyMatch(instance::cancels);
    }

    private List<Source> leftOut(int stage) {
        return graph().node(stage).needs().stream().filter(states::isLeftOut).toList();
    }

    /** Tells whether the stage would run, or be withheld, if it were called. */
    private boolean hasInputs(int stage) {
        List<Source> needs = graph().node(stage).needs();
        boolean needsLast = needs.size() > instance.graph.stage(stage).dependencies().size();
        boolean present =
                needsLast
                        ? states.isPresent(needs.getLast())
                        : needs.isEmpty() || needs.stream().anyMatch(states::isPresent);
        OwedCompensation owed = new OwedCompensation(instance, states);
        return present
                && leftOut(stage).stream().allMatch(need -> owed.staysDone(need.stage(), needs));
    }

    /** Returns the work that a stage undoes, itself or through the stages that follow from it. */
    private IntStream workOf(int handler) {
        return instance.graph.from(handler).stream()
                .filter(stage -> stage == handler || named(stage).isEmpty())
                .flatMap(stage -> undoneBy(stage).stream().mapToInt(Integer::intValue));
    }

    private boolean stands(int work) {
        StageRun run = instance.runs[work];
        return run != null
                && run.has(State.DONE)
                && graph().recovering.stream()
                        .noneMatch(stage -> hasActed(stage) && undoneBy(stage).contains(work));
    }

    /** A stage that an operator has chosen decides nothing about the others for the same work. */
    private boolean hasActed(int stage) {
        return instance.runs[stage] != null
                && states.of(stage) != State.STOPPED
                && (named(stage).isEmpty() || states.isCalled(stage));
    }

    /** Tells whether a stage is stopped, and not merely because one before it has not succeeded. */
    private boolean wasOpen(int stage) {
        return states.of(stage) == State.STOPPED
                && instance.cancels(stage)
                && IntStream.of(instance.graph.predecessors(stage))
                        .noneMatch(earlier ->
                                states.of(earlier) == State.STOPPED
                                        || (states.of(earlier) == State.FAILED
                                                && named(stage).isEmpty()));
    }

    /** Tells whether a stage has a compensation of its own with {@code undoes: []}. */
    private boolean letsStand(int stage, int handler) {
        return graph().node(stage).handlers().stream()
                .anyMatch(own -> {
                    List<String> undoes = instance.graph.stage(own).undoes();
                    return undoes != null
                            && undoes.isEmpty()
                            && Collections.disjoint(named(own), named(handler));
                });
    }
}
