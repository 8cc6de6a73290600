package io.hadron.simulation.workflow.model;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import io.hadron.history.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The effects of an operator's orders on the stages of an instance. */
record ModelOrders(ModelInstance instance) {
    /**
     * @param only null = all stages
     */
    void retry(@Nullable String only) {
        for (StageSpec stage : instance.spec().stages()) {
            ModelStage progress = instance.begun.get(stage.name());
            if (progress == null
                    || !progress.has(StageState.PARKED)
                    || (only != null && !only.equals(stage.name()))) {
                continue;
            }
            if (progress.items.stream().allMatch(item -> item.state == StageState.PARKED)) {
                instance.begun.remove(stage.name());
            } else {
                progress.items.replaceAll(item ->
                        item.state == StageState.PARKED
                                ? new ModelStage.Item(StageState.PENDING)
                                : item);
            }
        }
    }

    /**
     * @param from null = all stages
     */
    void rerun(@Nullable String from) {
        for (String name : List.copyOf(instance.begun.keySet())) {
            ModelStage stage = instance.progress(name);
            if (from == null || past(name).contains(from)) {
                instance.begun.remove(name);
                if (stage.event != null && !name.equals(from)) {
                    instance.waits.useAgain(stage.event);
                }
            }
        }
        instance.run++;
        instance.cancelling &= from != null && instance.recovers(instance.stage(from));
        instance.waits.reopened();
    }

    private List<String> past(String name) {
        List<String> past = new ArrayList<>();
        instance.addPast(name, past);
        return past;
    }

    /** Moves the instance to a revision, which must have the same past. */
    void revise(long revision) {
        PipelineSpec newer = instance.witness.revision(revision);
        for (String kept : instance.begun.keySet()) {
            for (String name : past(kept)) {
                int index = newer.stageIndex(name);
                instance.require(
                        index >= 0
                                && shape(instance.stage(name))
                                        .equals(shape(newer.stages().get(index))),
                        Rule.G1_STATES_FOLLOW_RULES,
                        name + " differs in revision " + revision);
            }
        }
        instance.waits.revise(newer);
        instance.revision = revision;
        instance.waits.reopened();
        for (StageSpec stage : newer.stages()) {
            ModelStage progress = instance.begun.get(stage.name());
            if (progress != null && progress.hasTask()) {
                instance.announce(stage);
            }
        }
    }

    private static List<Object> shape(StageSpec stage) {
        return List.of(new TreeSet<>(stage.predecessors()), stage.outputs());
    }

    /** Returns false if the order is a plain cancellation. */
    boolean compensate() {
        List<StageSpec> stages = instance.spec().stages();
        if (instance.begun.isEmpty() || stages.stream().noneMatch(instance::recovers)) {
            return false;
        }
        Verdicts verdicts = new Verdicts(instance);
        for (StageSpec stage :
                stages.stream()
                        .filter(stage ->
                                !instance.recovers(stage)
                                        && instance.begun.containsKey(stage.name())
                                        && !verdicts.hasEnded(stage.name()))
                        .toList()) {
            instance.stop(stage.name());

            if (instance.progress(stage.name()).hasTask()) {
                instance.witness.reached(Turn.CANCEL_MEETS_ATTEMPT);
            }
        }
        instance.cancelling = true;
        return true;
    }
}
