package io.hadron.simulation.workflow.model;

import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The instances of the pipeline, and the rules on which of them run. */
final class ModelLine {
    final SortedMap<Long, ModelInstance> all = new TreeMap<>();

    /** The instances that may have changed since the last comparison. */
    final Set<ModelInstance> touched = new LinkedHashSet<>();

    private final List<ModelInstance> ordered = new ArrayList<>();
    private final List<ModelInstance> ended = new ArrayList<>();

    List<ModelInstance> open() {
        return all.values().stream().filter(instance -> !instance.phase.isEnded()).toList();
    }

    List<ModelInstance> in(InstancePhase phase) {
        return all.values().stream().filter(instance -> instance.phase == phase).toList();
    }

    /** Lets an instance wait for its key and a free place. */
    void admit(ModelInstance instance) {
        if (instance.spec().ordering() == Ordering.KEY && !instance.key().isEmpty()) {
            ordered.add(instance);
        }
        move(instance, InstancePhase.BEHIND_KEY);
    }

    /** Lets an instance go on after a change of its stages. */
    void stir(ModelInstance instance, PipelineSpec newest, long wallMs) {
        move(
                instance,
                switch (instance.phase) {
                    case RUNNING -> instance.advance(wallMs, newest.deadLetter() != null);
                    case WAITING, PARKED -> InstancePhase.QUEUED;
                    default -> instance.phase;
                });
    }

    void move(ModelInstance instance, InstancePhase phase) {
        instance.phase = phase;
        touched.add(instance);
        ended.remove(instance);
        if (phase.isEnded()) {
            ordered.remove(instance);
            ended.add(instance);
            instance.begun.values().forEach(ModelStage::abandon);
            instance.begun
                    .keySet()
                    .removeIf(name ->
                            instance.stage(name).each() == null
                                    && instance.progress(name).has(StageState.PENDING));
        }
        if (phase == InstancePhase.COMPENSATED) {
            instance.witness.reached(Turn.COMPENSATED);
        }
    }

    void settle(PipelineSpec newest, long wallMs) {
        while (true) {
            in(InstancePhase.BEHIND_KEY).stream()
                    .filter(this::hasKey)
                    .forEach(instance -> move(instance, InstancePhase.QUEUED));
            List<ModelInstance> queued = in(InstancePhase.QUEUED);
            if (queued.isEmpty() || in(InstancePhase.RUNNING).size() >= newest.maxParallel()) {
                keep(newest.history());
                return;
            }
            queued.getFirst().phase = InstancePhase.RUNNING;
            stir(queued.getFirst(), newest, wallMs);
        }
    }

    private boolean hasKey(ModelInstance instance) {
        for (ModelInstance before : ordered.subList(0, Math.max(0, ordered.indexOf(instance)))) {
            if (before.key().equals(instance.key())) {
                if (before.phase == InstancePhase.WAITING) {
                    instance.witness.reached(Turn.WAIT_HOLDS_KEY);
                }
                return false;
            }
        }
        return true;
    }

    void keep(int history) {
        while (ended.size() > history) {
            ModelInstance oldest = ended.removeFirst();
            all.remove(oldest.offset());
            touched.remove(oldest);
        }
    }
}
