package io.hadron.worker.job;

import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Owned;
import io.hadron.core.model.SourceHold;
import io.hadron.operations.job.JobOperations;
import io.hadron.operations.job.JobStreams;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import io.hadron.operations.work.JobEnd;
import io.hadron.worker.turn.TaskHandler;
import io.hadron.worker.turn.Turn;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A job that needs no worker until its {@code keep} has passed. A submitted job is then deleted. An
 * applied one loses only its results, since the next apply of its file would run it again.
 */
record EndedJob(Duration rest) implements TaskHandler {
    private static final Logger LOG = LoggerFactory.getLogger(EndedJob.class);
    private static final Duration LONGEST_REST = Duration.ofDays(1);
    private static final Duration AFTER_REFUSAL = Duration.ofHours(1);

    static EndedJob keepOrDelete(JobStreams streams, JobEnd end) {
        Document job = streams.job();
        releaseInput(streams.client().admin(), job);
        long endedMs = Math.max(end.timeMs(), job.createdMs());
        Duration left = job.spec().keep().minusMillis(streams.nowMs() - endedMs);
        if (left.isPositive()) {
            return new EndedJob(left.compareTo(LONGEST_REST) < 0 ? left : LONGEST_REST);
        }
        try {
            if (!isSubmitted(streams.client().admin(), job)) {
                deleteResults(streams);
                return new EndedJob(LONGEST_REST);
            }
            // The stream's name holds the job's id, so this cannot delete a later job of that name.
            ObjectRef seen = new ObjectRef("Stream", job.namespace(), job.ownedName(Owned.SEEN));
            streams.client().admin().delete(List.of(job.ref(), seen), true);
            LOG.info("Deleted job {}: its keep time has passed", job.name());
        } catch (HadronException.NotFound deleted) {
            // Another worker was first.
        } catch (HadronException.Conflict
                | HadronException.InvalidDdl
                | HadronException.Unauthorized refused) {
            LOG.warn("Job {} has expired, but stays: {}", job.name(), refused.getMessage());
        }
        return new EndedJob(AFTER_REFUSAL);
    }

    private static void releaseInput(Admin admin, Document job) {
        if (SourceHold.specFor(job.spec()) == null) {
            return;
        }
        try {
            // A deletion that finds nothing would leave a record in the audit trail at each visit.
            var _ = admin.group(job.owned(Owned.INPUT));
            ObjectRef hold = new ObjectRef("Group", job.namespace(), job.ownedName(Owned.INPUT));
            admin.delete(List.of(hold), true);
        } catch (HadronException.NotFound _) {
            // It is released, or the job is older than the holds.
        }
    }

    /** The jobs that the connectors of version 1.2 have submitted lack the label. */
    private static boolean isSubmitted(Admin admin, Document job) {
        return job.labels().values().containsKey(JobOperations.SUBMITTED)
                || new Documents(admin, job.namespace())
                        .list(Kind.CONNECTOR).stream()
                                .anyMatch(connector -> JobSink.hasNamed(connector, job));
    }

    /** May be repeated. The mark comes first, so that no reader takes a rest for all results. */
    private static void deleteResults(JobStreams streams) {
        Document job = streams.job();
        Admin admin = streams.client().admin();
        // A branch keeps its jobs whole, until it prunes them.
        if (admin.get(job.ref().kind(), job.namespace(), job.name()).stream()
                .anyMatch(stored -> !stored.branch().isEmpty())) {
            return;
        }
        try (Publisher seen = streams.client().publisher(job.owned(Owned.SEEN))) {
            seen.publish(JobEnd.expiry());
        }
        for (Owned part : List.of(Owned.RESULTS, Owned.CHUNKS, Owned.TASKS)) {
            admin.trim(job.owned(part), 0, -1);
        }
    }

    /** Drops a task that was left at the end. */
    @Override
    public void run(Turn turn) {}
}
