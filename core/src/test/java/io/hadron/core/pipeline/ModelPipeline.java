package io.hadron.core.pipeline;

import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.pipeline.decide.PipelineOutcome.Refusal;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import io.hadron.core.pipeline.view.PipelineView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The instances of the {@link PipelineModel}. There are no indexes: each question is a search. */
final class ModelPipeline {
    final SortedMap<Long, ModelInstance> instances = new TreeMap<>();
    PipelineSpec spec;
    boolean upgraded;
    long lost;

    private final List<ModelInstance> history = new ArrayList<>();
    private final List<InstancePhase> ends = new ArrayList<>();
    private long started;
    private long tickets;

    void start(InputEvent event, long driverMs) {
        ModelInstance instance = new ModelInstance(event, spec);
        instances.put(event.offset(), instance);
        started++;
        instance.dueMs = upgraded && event.dueMs() <= driverMs ? 0 : event.dueMs();
        if (!upgraded || instance.dueMs == 0) {
            lineUp(instance);
        }
        if (event.truncated() || event.hops() >= PipelineLimits.HOPS) {
            instance.phase = InstancePhase.PARKED;
            instance.begin(StageState.PARKED);
        }
    }

    private void lineUp(ModelInstance instance) {
        if (instance.ticket == 0
                && instance.spec.ordering() == Ordering.KEY
                && instance.event.keyHash() != InputEvent.NO_KEY) {
            instance.ticket = ++tickets;
        }
    }

    void upgrade(long driverMs) {
        upgraded = true;
        where(instance -> instance.dueMs > driverMs).forEach(instance -> instance.ticket = 0);
    }

    /** Returns false if no delay has ended. */
    boolean wake(long wallMs) {
        List<ModelInstance> due =
                in(InstancePhase.DELAYED).stream()
                        .filter(instance -> instance.dueMs <= wallMs)
                        .sorted(Comparator.comparingLong(instance -> instance.dueMs))
                        .toList();
        for (ModelInstance instance : due) {
            instance.dueMs = 0;
            lineUp(instance);
        }
        return !due.isEmpty();
    }

    InstancePhase phase(ModelInstance instance) {
        if (instance.phase != InstancePhase.QUEUED) {
            return instance.phase;
        }
        for (ModelInstance other : instances.values()) {
            if (other.event.keyHash() == instance.event.keyHash()
                    && other.ticket > 0
                    && other.ticket < instance.ticket) {
                return InstancePhase.BEHIND_KEY;
            }
        }
        return instance.dueMs > 0 ? InstancePhase.DELAYED : InstancePhase.QUEUED;
    }

    /** Makes all progress that needs no input. */
    void settle() {
        in(InstancePhase.RUNNING).forEach(this::advance);
        while (in(InstancePhase.RUNNING).size() < spec.maxParallel()
                && !in(InstancePhase.QUEUED).isEmpty()) {
            ModelInstance next = in(InstancePhase.QUEUED).getFirst();
            next.phase = InstancePhase.RUNNING;
            advance(next);
        }
        shortenHistory(spec.history());
    }

    private void advance(ModelInstance instance) {
        instance.begin(StageState.READY);
        if (instance.in(StageState.DONE).equals(instance.stages)) {
            end(instance, InstancePhase.DONE);
        } else if (instance.in(StageState.READY).isEmpty()
                && instance.in(StageState.RUNNING).isEmpty()) {
            instance.phase = InstancePhase.PARKED;
        }
    }

    void end(ModelInstance instance, InstancePhase phase) {
        instance.phase = phase;
        instance.ticket = 0;
        instance.dueMs = 0;
        instance.stages.stream()
                .filter(stage -> stage.state != StageState.DONE)
                .forEach(ModelInstance.Stage::reset);
        history.add(instance);
        ends.add(phase);
    }

    void shortenHistory(int kept) {
        while (history.size() > kept) {
            instances.remove(history.removeFirst().event.offset());
        }
    }

    /** Returns null if the order was carried out. */
    @Nullable Refusal order(Order order, long offset, String stage) {
        ModelInstance instance = instances.get(offset);
        if (instance == null) {
            return Refusal.UNKNOWN_INSTANCE;
        }
        if (!stage.isEmpty() && instance.spec.stageIndex(stage) < 0) {
            return Refusal.UNKNOWN_STAGE;
        }
        return switch (order) {
            case CANCEL -> cancel(instance);
            case RETRY -> instance.event.truncated() ? Refusal.TRUNCATED : retry(instance, stage);
            case RERUN -> instance.event.truncated() ? Refusal.TRUNCATED : rerun(instance, stage);
            default ->
                    throw new IllegalArgumentException("the simulator has the model of workflows");
        };
    }

    private @Nullable Refusal cancel(ModelInstance instance) {
        if (history.contains(instance)) {
            return Refusal.ENDED;
        }
        end(instance, InstancePhase.CANCELLED);
        return null;
    }

    private static @Nullable Refusal retry(ModelInstance instance, String name) {
        List<ModelInstance.Stage> parked =
                instance.in(StageState.PARKED).stream()
                        .filter(stage -> name.isEmpty() || stage.spec.name().equals(name))
                        .toList();
        if (parked.isEmpty()) {
            return Refusal.NOT_PARKED;
        }
        parked.forEach(ModelInstance.Stage::reset);
        instance.hops %= PipelineLimits.HOPS;
        instance.phase =
                instance.phase == InstancePhase.RUNNING
                        ? InstancePhase.RUNNING
                        : InstancePhase.QUEUED;
        return null;
    }

    private @Nullable Refusal rerun(ModelInstance instance, String name) {
        if (!history.remove(instance)) {
            return Refusal.OPEN;
        }
        instance.stages.stream()
                .filter(stage -> name.isEmpty() || stage.isOrFollows(name))
                .forEach(ModelInstance.Stage::reset);
        instance.run++;
        instance.phase = InstancePhase.QUEUED;
        lineUp(instance);
        return null;
    }

    boolean hasStage(String name) {
        return spec.stageIndex(name) >= 0
                || !where(instance -> instance.spec.stageIndex(name) >= 0).isEmpty();
    }

    Stream<ModelInstance.Stage> stages() {
        return instances.values().stream().flatMap(instance -> instance.stages.stream());
    }

    List<ModelInstance> in(InstancePhase phase) {
        return where(instance -> phase(instance) == phase);
    }

    private List<ModelInstance> where(Predicate<ModelInstance> test) {
        return instances.values().stream().filter(test).toList();
    }

    PipelineView.Counts counts() {
        return new PipelineView.Counts(
                instances.size() - history.size(),
                in(InstancePhase.RUNNING).size(),
                where(instance -> !instance.in(StageState.PARKED).isEmpty()).size(),
                started,
                Collections.frequency(ends, InstancePhase.DONE),
                Collections.frequency(ends, InstancePhase.CANCELLED),
                Collections.frequency(ends, InstancePhase.DEAD_LETTERED),
                lost);
    }
}
