package io.hadron.core.pipeline.view;

import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.state.DerivedStageStates;
import io.hadron.core.pipeline.state.FanOutStageRun;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.state.StageRun.State;
import io.hadron.core.pipeline.state.WorkflowTaskInputs;
import io.hadron.core.pipeline.view.InstanceView.Place;
import io.hadron.core.pipeline.view.InstanceView.Stage;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Describes the stages of an unpacked instance. */
record StageViews(PipelineInstance instance, DerivedStageStates states) {
    Stage stage(int index) {
        StageSpec spec = instance.graph().stage(index);
        StageRun run = instance.stageRun(index);
        StageState state =
                switch (states.of(index)) {
                    case PENDING -> StageState.PENDING;
                    case READY, SLEEPING -> StageState.READY;
                    case TAKEN -> StageState.RUNNING;
                    case PARKED -> StageState.PARKED;
                    case DONE -> StageState.DONE;
                    case WAITING -> StageState.WAITING;
                    case SKIPPED -> StageState.SKIPPED;
                    case FAILED -> StageState.FAILED;
                    case STOPPED -> StageState.STOPPED;
                };
        if (run == null) {
            return new Stage(
                    spec.name(),
                    state,
                    0,
                    0,
                    "",
                    state == StageState.PENDING ? waitsFor(spec) : List.of(),
                    List.of(),
                    states.detail(index),
                    null);
        }
        // The first item in the state of the stage stands for all.
        StageRun task =
                run.tasks().stream()
                        .filter(item -> item.state() == run.state())
                        .findFirst()
                        .orElse(run);
        InstanceView.Items items =
                run instanceof FanOutStageRun each
                        ? new InstanceView.Items(
                                each.tasks().size(),
                                each.count(State.DONE),
                                each.count(State.PARKED) + each.count(State.FAILED))
                        : null;
        return new Stage(
                spec.name(),
                state,
                task.attempts(),
                task.isActive() || task.state() == State.WAITING || task.state() == State.SLEEPING
                        ? task.dueMs()
                        : 0,
                task.worker(),
                List.of(),
                places(run),
                states.detail(index),
                items);
    }

    /** Among items, a parked one comes first, and then one of unknown outcome. */
    static InstanceView.Work work(PipelineInstance instance, int stage) {
        StageRun run = instance.stageRun(stage);
        return Stream.ofNullable(run)
                .flatMap(begun -> begun.tasks().stream())
                .min(
                        Comparator.comparing((StageRun task) -> task.state() != State.PARKED)
                                .thenComparing(task -> !task.isUncertain()))
                .map(task -> new InstanceView.Work(task.number(), task.item(), task.isUncertain()))
                .orElse(new InstanceView.Work(instance.run(), PipelineEntry.Ref.NO_ITEM, false));
    }

    static List<InstanceView.Value> values(PipelineInstance instance, int stage, int output) {
        StageRun run = instance.stageRun(stage);
        boolean atMax = run != null && run.is(StageRunFlag.AT_MAX);
        PayloadRef again = instance.again(new WorkflowGraph.Source(stage, output));
        if (again != null && !atMax) {
            return List.of(new InstanceView.Value(0, StageRun.Result.UNKNOWN, again));
        }
        if (run == null || !(atMax || run.gives(output))) {
            return List.of();
        }
        if (run.spec().await() != null) {
            return WorkflowTaskInputs.records(instance, new WorkflowGraph.Source(stage, output))
                    .stream()
                    .map(blob -> new InstanceView.Value(0, StageRun.Result.UNKNOWN, blob))
                    .toList();
        }
        return run.records(output).stream()
                .map(result ->
                        new InstanceView.Value(result.partition(), result.offset(), result.kept()))
                .toList();
    }

    private static List<Place> places(StageRun run) {
        List<Place> places = new ArrayList<>();
        for (int i = 0; i < run.spec().outputs().size(); i++) {
            if (run.gives(i)) {
                StageSpec.Output output = run.spec().outputs().get(i);
                List<StageRun.Result> records = run.records(i);
                boolean sent = output.stream() != null && !records.isEmpty();
                places.add(
                        new Place(
                                output.name(),
                                output.stream(),
                                sent ? records.getFirst().partition() : 0,
                                sent ? records.getFirst().offset() : StageRun.Result.UNKNOWN,
                                run.spec().givesList(i)
                                        ? OptionalInt.of(records.size())
                                        : OptionalInt.empty()));
            }
        }
        return places;
    }

    private List<String> waitsFor(StageSpec spec) {
        Predicate<String> open =
                name -> !states.of(instance.graph().spec().stageIndex(name)).isEnded();
        return Stream.concat(
                        Stream.concat(spec.onFailure().stream(), spec.after().stream())
                                .filter(open),
                        Stream.concat(
                                        spec.needs().stream(),
                                        spec.uses().stream()
                                                .filter(used ->
                                                        !instance.graph().spec().startsRound(used)))
                                .filter(needed -> open.test(needed.stage()))
                                .map(String::valueOf))
                .distinct()
                .toList();
    }
}
