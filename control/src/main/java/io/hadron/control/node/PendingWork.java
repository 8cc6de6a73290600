package io.hadron.control.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.ObjectId;
import java.util.Objects;

/**
 * The work that virtual time waits for before it goes on.
 *
 * @param logEnds a sum that changes with every write
 * @param held the tasks and messages that clients hold
 * @param coming the uncommitted entries, and the due tasks of stages that have a worker
 */
public record PendingWork(long logEnds, long held, long coming) {
    public static final PendingWork NONE = new PendingWork(0, 0, 0);

    /** Looks at one partition, on its shard. */
    public static PendingWork of(StreamController partition, Partitions partitions) {
        PendingWork work = of(partition.log());
        ConsumerController consumers = partitions.consumersOf(partition.log().group());
        if (consumers == null || !consumers.isLeading()) {
            return work;
        }
        work = work.plus(of(consumers.log()));
        PipelineTerm pipelines = consumers.pipelines();
        if (pipelines != null) {
            work =
                    work.plus(
                            new PendingWork(
                                    0,
                                    pipelines.view().heldTasks(),
                                    pipelines.view().tasksForWorkers()));
        }
        for (ObjectId group : consumers.machine().groups()) {
            long inFlight =
                    Objects.requireNonNull(consumers.machine().status(group)).progress().inFlight();
            work = work.plus(new PendingWork(0, inFlight, 0));
        }
        return work;
    }

    private static PendingWork of(ReplicaLog log) {
        return new PendingWork(log.endOffset(), 0, log.endOffset() - log.committedEnd());
    }

    public PendingWork plus(PendingWork other) {
        return new PendingWork(logEnds + other.logEnds, held + other.held, coming + other.coming);
    }

    public long unfinished() {
        return held + coming;
    }
}
