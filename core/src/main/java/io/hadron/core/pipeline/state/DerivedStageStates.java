package io.hadron.core.pipeline.state;

import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.model.WorkflowGraph.Source;
import io.hadron.core.pipeline.state.StageRun.State;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The states of all stages of an unpacked instance. Those of the stages without a run follow from
 * the others. These rules are part of the stored format.
 */
public final class DerivedStageStates {
    private final PipelineInstance instance;
    private final WorkflowGraph graph;
    private final State[] states;

    /** Finds the tasks whose results the stages that name them wait for. */
    private final Predicate<StageRun> awaitsResult;

    /** Such a task has kept a stage pending. */
    private boolean held;

    public DerivedStageStates(PipelineInstance instance) {
        this(instance, StageRun::awaitsResult);
    }

    private DerivedStageStates(PipelineInstance instance, Predicate<StageRun> awaitsResult) {
        this.instance = instance;
        this.awaitsResult = awaitsResult;
        this.graph = instance.graph.flow;
        this.states = new State[instance.runs.length];
        for (int stage : graph.order) {
            StageRun run = instance.runs[stage];
            states[stage] =
                    run != null
                            ? run.state
                            : graph.node(stage).named().isEmpty()
                                    ? ordinary(stage)
                                    : onFailure(stage);
        }
    }

    public State of(int stage) {
        return canBegin(stage) ? State.PENDING : states[stage];
    }

    boolean canBegin(int stage) {
        return instance.runs[stage] == null && states[stage] == State.READY;
    }

    boolean any(State state) {
        return Arrays.asList(states).contains(state);
    }

    /**
     * Returns the stages that may still run. A failure may be parked and retried. Rows are counted
     * and indexed by this set, so it must not change when the feature level rises.
     */
    BitSet left() {
        State[] lasting =
                held
                        ? new DerivedStageStates(instance, StageRun::awaitsResultAtAnyLevel).states
                        : states;
        BitSet left = new BitSet();
        for (int stage = 0; stage < lasting.length; stage++) {
            left.set(stage, lasting[stage] != State.DONE && lasting[stage] != State.SKIPPED);
        }
        return left;
    }

    boolean allEnded() {
        return Arrays.stream(states).allMatch(State::isEnded);
    }

    private State ordinary(int stage) {
        boolean ended = true;
        for (int earlier : instance.graph.predecessors(stage)) {
            if (states[earlier].isBroken()) {
                return State.STOPPED;
            }
            ended &= states[earlier].isEnded();
        }
        if (!ended) {
            return State.PENDING;
        }
        if (graph.node(stage).needs().stream().anyMatch(this::isLeftOut)) {
            return State.SKIPPED;
        }
        return ready(stage);
    }

    private State ready(int stage) {
        return instance.cancels(stage) ? State.STOPPED : State.READY;
    }

    private State onFailure(int stage) {
        WorkflowGraph.Node node = graph.node(stage);
        if (!isCalled(stage)) {
            if (!node.named().stream().allMatch(this::hasEnded)) {
                return State.PENDING;
            }
            return node.named().stream().anyMatch(named -> states[named] == State.STOPPED)
                    ? State.STOPPED
                    : State.SKIPPED;
        }
        List<Source> needs = node.needs();
        if (awaitsCancelledChildren()
                || node.named().stream().anyMatch(this::holdsHandlers)
                || !node.after().stream().allMatch(this::hasEnded)
                || !needs.stream().allMatch(need -> hasEnded(need.stage()))) {
            return State.PENDING;
        }
        boolean hasInputs =
                instance.graph.stage(stage).each() != null
                        ? isPresent(needs.getLast())
                        : needs.isEmpty() || needs.stream().anyMatch(this::isPresent);
        return hasInputs && needs.stream().noneMatch(this::isLeftOut)
                ? ready(stage)
                : State.SKIPPED;
    }

    boolean isCalled(int stage) {
        return graph.node(stage).named().stream()
                .anyMatch(named ->
                        states[named] == State.FAILED
                                || (states[named] == State.STOPPED && instance.cancels(named)));
    }

    /** Tells whether a stage is parked as an {@link UncalledCompensation}, and has never run. */
    public boolean isUndecided(int stage) {
        StageRun run = instance.runs[stage];
        return run != null
                && run.state == State.PARKED
                && run.is(StageRunFlag.WITHHELD)
                && run.attempts == 0
                && run.child == null
                && !isCalled(stage);
    }

    private boolean hasEnded(int stage) {
        return states[stage].isEnded();
    }

    /** Tells whether a stage must not be stopped for a stage that names it. */
    private boolean holdsHandlers(int stage) {
        StageRun run = instance.runs[stage];
        if (run != null
                && (run.isActive() || (run.spec().call() != null && run.has(State.WAITING)))) {
            return true;
        }
        if (!instance.graph.rules.tracksUnknownOutcomes() || hasEnded(stage)) {
            return false;
        }
        boolean unknown = run != null && run.tasks().stream().anyMatch(awaitsResult);
        held |= unknown;
        return unknown || isCalled(stage);
    }

    private boolean awaitsCancelledChildren() {
        return instance.openCalls().stream().anyMatch(task -> instance.cancels(task.stage));
    }

    boolean isPresent(Source source) {
        return instance.gives(source);
    }

    /**
     * Tells whether a branch, and not a failure, is the reason why an ended stage lacks an output.
     */
    boolean isLeftOut(Source source) {
        return !states[source.stage()].isBroken() && !isPresent(source);
    }

    /** Tells whether a stage has failed, and no stage will deal with that. */
    boolean isUnhandled(int stage) {
        return states[stage] == State.FAILED
                && graph.node(stage).handlers().stream()
                        .allMatch(handler ->
                                states[handler] == State.SKIPPED
                                        || states[handler] == State.STOPPED)
                && !feedsItems(stage);
    }

    /** A retry would add records to a list whose items have begun. */
    private boolean feedsItems(int stage) {
        return graph.order.stream()
                .anyMatch(later ->
                        instance.runs[later] instanceof FanOutStageRun
                                && graph.node(later).needs().getLast().stage() == stage);
    }

    /** Returns why a stage is skipped, stopped or not called; otherwise empty. */
    public String detail(int stage) {
        List<String> named = instance.graph.stage(stage).onFailure();
        if (states[stage] == State.PENDING
                && !named.isEmpty()
                && !isCalled(stage)
                && !instance.requireFlow().cancelling) {
            return "runs only if " + String.join(" or ", named) + " is given up";
        }
        return states[stage] == State.SKIPPED
                ? whySkipped(stage)
                : states[stage] == State.STOPPED ? whyStopped(stage) : "";
    }

    private String whySkipped(int stage) {
        StageSpec spec = instance.graph.stage(stage);
        if (!spec.onFailure().isEmpty() && !isCalled(stage)) {
            return String.join(", ", spec.onFailure()) + " did not fail";
        }
        List<Source> needs = graph.node(stage).needs();
        List<String> absent =
                IntStream.range(0, needs.size())
                        .filter(i -> !isPresent(needs.get(i)))
                        .mapToObj(i -> spec.needs().get(i).toString())
                        .distinct()
                        .toList();
        return String.join(", ", absent) + (absent.size() == 1 ? " is absent" : " are absent");
    }

    private String whyStopped(int stage) {
        List<Integer> failed =
                graph.order.stream().filter(other -> states[other] == State.FAILED).toList();
        return failed.stream()
                .filter(other -> instance.graph.from(other).get(stage))
                .findFirst()
                .or(() -> failed.stream().filter(_ -> !instance.cancels(stage)).findFirst())
                .map(other -> instance.graph.stage(other).name() + " was given up")
                .orElse("the instance was cancelled");
    }
}
