package io.hadron.core.pipeline;

import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.TargetPartition;

/** Applies the consequences when a stage or an item is given up. Part of the stored format. */
record Setbacks(Pipeline pipeline, OutputLanes outputs) {
    /** Gives up a run that its queue does not count any more. This may end the instance. */
    void giveUp(StageRun run, long atMs, String reason) {
        Instance instance = run.instance;
        if (instance.cancels(run.stage)
                || instance.graph.flow.node(run.stage).handlers().isEmpty()) {
            unhandled(run, atMs, reason);
        } else {
            run.state = StageRun.State.FAILED;
            pipeline.instances.note(instance, run.note(Note.Kind.GIVEN_UP, atMs, reason));
        }
    }

    void unhandled(StageRun run, long atMs, String reason) {
        TargetPartition target = pipeline.deadLetter;
        ObjectName letters = pipeline.graph().spec().deadLetter();
        if (run.instance.cancels(run.stage)) {
            run.state = StageRun.State.STOPPED;
        } else if (target == null || letters == null) {
            // The last failure in the timeline may be that of another item.
            pipeline.park(run, atMs, run.item < 0 ? "" : reason);
        } else {
            deadLetter(
                    run, atMs, reason, target, QualifiedName.parse(pipeline.name).sibling(letters));
        }
    }

    private void deadLetter(
            StageRun run, long atMs, String reason, TargetPartition target, QualifiedName stream) {
        Instance instance = run.instance;
        run.state = StageRun.State.PENDING;
        Output.Letter letter = new Output.Letter(run.spec().name(), run.attempts, reason);
        outputs.add(
                target,
                stream,
                new Output(
                        instance.root,
                        pipeline.name,
                        pipeline.ref(run),
                        instance.run,
                        -1,
                        instance.hops + 1,
                        letter));
        pipeline.instances.note(
                instance, run.note(Note.Kind.DEAD_LETTERED, atMs, stream.toString()));
        pipeline.end(instance, Phase.DEAD_LETTERED, Pipeline.Count.DEAD_LETTERED, atMs);
    }
}
