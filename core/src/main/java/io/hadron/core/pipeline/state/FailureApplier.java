package io.hadron.core.pipeline.state;

import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.TimelineNote;
import java.util.Arrays;
import java.util.Objects;
import java.util.OptionalInt;

/** Applies the consequences when a stage or an item is given up. Part of the stored format. */
record FailureApplier(PartitionPipeline pipeline, OutputLanes outputs) {
    /** Gives up a run that its queue does not count any more. This may end the instance. */
    void giveUp(StageRun run, long atMs, String reason) {
        PipelineInstance instance = run.instance;
        if (instance.cancels(run.stage)
                || run.awaitsResult()
                || instance.graph.flow.node(run.stage).handlers().isEmpty()) {
            unhandled(run, atMs, reason);
        } else {
            run.state = StageRun.State.FAILED;
            pipeline.instances.note(instance, run.note(TimelineNote.Kind.GIVEN_UP, atMs, reason));
        }
    }

    void unhandled(StageRun run, long atMs, String reason) {
        PipelineInstance instance = run.instance;
        if (instance.cancels(run.stage) && !run.awaitsResult()) {
            run.state = StageRun.State.STOPPED;
        } else if (!hasLetters()
                || run.awaitsResult()
                || (pipeline.rules.tracksUnknownOutcomes()
                        && instance.graph.flow.recovering.get(run.stage))) {
            // The last failure in the timeline may be that of another item.
            pipeline.park(run, atMs, run.item < 0 ? "" : reason);
        } else if (holdsLetter(run)) {
            pipeline.park(run, atMs, reason);
        } else {
            deadLetter(run, atMs, reason);
        }
    }

    private boolean hasLetters() {
        return pipeline.deadLetter != null && pipeline.graph().spec().deadLetter() != null;
    }

    private boolean holdsLetter(StageRun run) {
        if (!pipeline.rules.tracksUnknownOutcomes() || run.instance.flow == null) {
            return false;
        }
        OwedCompensation owed =
                new OwedCompensation(run.instance, new DerivedStageStates(run.instance));
        // A parked stage calls no compensation, so a later look would miss the withheld one.
        run.set(
                StageRunFlag.LETTER,
                run.instance.graph.flow.node(run.stage).handlers().stream()
                        .allMatch(handler -> owed.withheld(handler) == null));
        return owed.holdLetter();
    }

    /** Ends an instance whose dead letter has waited for a compensation. Returns true if it did. */
    boolean releaseLetter(PipelineInstance instance, DerivedStageStates states, long atMs) {
        if (!hasLetters() || !instance.isParked(OptionalInt.empty())) {
            return false;
        }
        StageRun held =
                instance.tasks().stream()
                        .filter(task ->
                                task.state == StageRun.State.PARKED && task.is(StageRunFlag.LETTER))
                        .findFirst()
                        .orElse(null);
        if (held == null
                || instance.requireFlow().cancelling
                || new OwedCompensation(instance, states).holdLetter()) {
            return false;
        }
        pipeline.queue(held).remove(held);
        deadLetter(
                held,
                atMs,
                instance.lastText(TimelineNote.Kind.PARKED, held.stage, OptionalInt.of(held.item)));
        return true;
    }

    private void deadLetter(StageRun run, long atMs, String reason) {
        TargetPartition target = Objects.requireNonNull(pipeline.deadLetter);
        ObjectName letters = Objects.requireNonNull(pipeline.graph().spec().deadLetter());
        QualifiedName stream = QualifiedName.parse(pipeline.name).sibling(letters);
        PipelineInstance instance = run.instance;
        run.state = StageRun.State.PENDING;
        PendingOutput.Letter letter =
                new PendingOutput.Letter(run.spec().name(), run.attempts, reason);
        // A failure after a redrive is another event.
        long redrivenMs =
                Arrays.stream(instance.notes)
                        .filter(note -> note.kind() == TimelineNote.Kind.REDRIVEN)
                        .mapToLong(TimelineNote::atMs)
                        .max()
                        .orElse(0);
        outputs.add(
                target,
                stream,
                new PendingOutput(
                        instance.root,
                        pipeline.name,
                        pipeline.ref(run),
                        instance.run,
                        -1,
                        instance.hops + 1,
                        letter,
                        run.recordId(pipeline, "dead letter " + redrivenMs)));
        pipeline.instances.note(
                instance, run.note(TimelineNote.Kind.DEAD_LETTERED, atMs, stream.toString()));
        pipeline.end(
                instance, InstancePhase.DEAD_LETTERED, PartitionPipeline.Count.DEAD_LETTERED, atMs);
    }
}
