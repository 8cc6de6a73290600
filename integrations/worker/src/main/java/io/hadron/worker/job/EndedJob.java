package io.hadron.worker.job;

import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.operations.job.JobStreams;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.JobEnd;
import io.hadron.worker.turn.TaskHandler;
import io.hadron.worker.turn.Turn;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A job that needs no worker until its {@code keep} has passed. */
record EndedJob(Duration rest) implements TaskHandler {
    private static final Logger LOG = LoggerFactory.getLogger(EndedJob.class);
    private static final Duration LONGEST_REST = Duration.ofDays(1);
    private static final Duration AFTER_REFUSAL = Duration.ofHours(1);

    static EndedJob keepOrDelete(JobStreams streams, JobEnd end) {
        Document job = streams.job();
        long endedMs = Math.max(end.timeMs(), job.createdMs());
        Duration left = job.spec().keep().minusMillis(streams.nowMs() - endedMs);
        if (left.isPositive()) {
            return new EndedJob(left.compareTo(LONGEST_REST) < 0 ? left : LONGEST_REST);
        }
        // The stream's name holds the job's id, so this cannot delete a later job of the same name.
        ObjectRef seen = new ObjectRef("Stream", job.namespace(), job.ownedName(Owned.SEEN));
        try {
            streams.client().admin().delete(List.of(job.ref(), seen), true);
            LOG.info("Deleted job {}: its keep time has passed", job.name());
        } catch (HadronException.NotFound deleted) {
            // Another worker was first.
        } catch (HadronException.Conflict
                | HadronException.InvalidDdl
                | HadronException.Unauthorized refused) {
            // The job of a branch must stay: the branch's next apply would run it again.
            LOG.warn("Job {} has expired, but stays: {}", job.name(), refused.getMessage());
        }
        return new EndedJob(AFTER_REFUSAL);
    }

    /** Drops a task that was left at the end. */
    @Override
    public void run(Turn turn) {}
}
