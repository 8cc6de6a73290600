package io.hadron.core.pipeline.decide;

import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.StageQueue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** The workers of one stage. They take turns. */
final class StageWorkers {
    final PartitionPipeline pipeline;
    final String stage;
    final Deque<ConnectedWorker> workers = new ArrayDeque<>();

    /** The offers that wait at these workers, oldest first. */
    final SequencedSet<TaskOffer> untaken = new LinkedHashSet<>();

    /** How often in a row tasks of a limited stage have gone back untaken. */
    int expiries;

    StageWorkers(PartitionPipeline pipeline, String stage) {
        this.pipeline = pipeline;
        this.stage = stage;
    }

    /** Returns the queue of the stage, or null while these workers must get no tasks. */
    @Nullable StageQueue queue() {
        return pipeline.isPaused() || pipeline.following() != null
                ? null
                : pipeline.stages().get(stage);
    }

    /** Returns the next worker that has room, or null. */
    @Nullable ConnectedWorker next() {
        for (int i = workers.size(); i > 0; i--) {
            ConnectedWorker worker = workers.remove();
            workers.add(worker);
            if (worker.hasRoom()) {
                return worker;
            }
        }
        return null;
    }
}
