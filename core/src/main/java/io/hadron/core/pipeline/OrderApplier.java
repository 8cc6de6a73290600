package io.hadron.core.pipeline;

import io.hadron.core.machine.Invariant;
import io.hadron.core.pipeline.PipelineEntry.Order;
import io.hadron.core.pipeline.PipelineEntry.Ordered;
import java.util.BitSet;

/** Applies one order of an operator to its instance. */
final class OrderApplier {
    private final Pipeline pipeline;
    private final InstanceTable instances;
    private final Instance instance;
    private final Ordered entry;

    OrderApplier(Pipeline pipeline, Ordered entry) {
        this.pipeline = pipeline;
        this.instances = pipeline.instances;
        this.instance = pipeline.instance(entry.offset());
        this.entry = entry;
    }

    void apply() {
        entry.stage().ifPresent(instance::checkStage);
        Invariant.check(
                instance.phase.isEnded() == (entry.order() == Order.RERUN),
                "%s of an instance that is %s",
                entry.order(),
                instance.phase);
        Invariant.check(
                !instance.truncated || entry.order() == Order.CANCEL,
                "instance %d cannot run without its event",
                instance.offset);
        switch (entry.order()) {
            case RETRY -> retry();
            case CANCEL -> cancel();
            case RERUN -> rerun();
        }
    }

    private void retry() {
        Invariant.check(
                instance.isParked(entry.stage()),
                "instance %d has no parked stage to retry",
                instance.offset);
        for (StageRun run : instance.runs) {
            if (run != null
                    && run.state == StageRun.State.PARKED
                    && (entry.stage().isEmpty() || entry.stage().getAsInt() == run.stage)) {
                pipeline.forget(run);
                note(Note.Kind.RETRIED, run.stage, 0);
            }
        }
        if (instance.hops >= PipelineLimits.HOPS) {
            instance.hops = 0; // the operator allows a further chain
        }
        if (instance.count(StageRun.State.PARKED) == 0) {
            instances.parked.remove(instance);
        }
        if (instance.phase == Phase.RUNNING) {
            pipeline.advance(instance, entry.atMs());
        } else {
            instances.admit(instance);
        }
    }

    private void cancel() {
        note(Note.Kind.CANCELLED, Note.NO_STAGE, 0);
        pipeline.end(instance, Phase.CANCELLED, Pipeline.Count.CANCELLED, entry.atMs());
    }

    private void rerun() {
        instances.move(instance, Phase.PARKED); // out of the history, before its size changes
        BitSet again =
                entry.stage().isEmpty() ? null : instance.graph.from(entry.stage().getAsInt());
        for (StageRun run : instance.runs) {
            if (run != null && (again == null || again.get(run.stage))) {
                pipeline.forget(run);
            }
        }
        instance.run++;
        instance.timeMs = 0;
        note(Note.Kind.RERUN, entry.stage().orElse(Note.NO_STAGE), instance.run);
        instances.joinLane(instance);
        instances.admit(instance);
    }

    private void note(Note.Kind kind, int stage, int attempt) {
        instances.note(
                instance,
                new Note(entry.atMs(), kind, stage, attempt, 0, entry.who().intern(), ""));
    }
}
