package io.hadron.operations.job;

import io.hadron.client.HadronException;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Report;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a job with a {@code lock} may start. Ids rise, so all callers agree on the older
 * jobs.
 *
 * <p>An older job has released the lock when it has ended, no worker holds one of its tasks, and no
 * live worker reports its code as running. A task that is handed out later sees the end before its
 * code runs. Thread-safe.
 */
public final class JobLock {
    private final JobStreams streams;
    private final Set<Long> released = ConcurrentHashMap.newKeySet();

    public JobLock(JobStreams streams) {
        this.streams = streams;
    }

    /** Returns a sentence on the job that must end first; null = this job may start. */
    public @Nullable String obstacle(List<Document> jobs, Supplier<List<Report>> live) {
        Document job = streams.job();
        String lock = job.spec().lock();
        Set<Long> unrelated = new HashSet<>();
        // The youngest comes first, since it is the last to release the lock.
        for (Document other : jobs.reversed()) {
            if (lock == null
                    || !other.namespace().equals(job.namespace())
                    || !lock.equals(other.spec().lock())) {
                unrelated.add(other.id());
            } else if (other.id() < job.id() && holds(other)) {
                return "Job "
                        + other.name()
                        + " is older and has the lock "
                        + lock
                        + ". Wait, or cancel it.";
            }
        }
        // Code may outlive its lease, and its document. The lock of a deleted job is unknown, so it
        // counts.
        for (Report worker : live.get()) {
            for (Report.Work work : worker.work()) {
                if (work.kind().equals("Job")
                        && work.id() < job.id()
                        && !unrelated.contains(work.id())
                        && !work.tasks().isEmpty()) {
                    return "Job "
                            + work.name()
                            + " has ended, but its code still runs on worker "
                            + worker.name()
                            + ". Wait, or restart that worker.";
                }
            }
        }
        return null;
    }

    private boolean holds(Document other) {
        if (released.contains(other.id())) {
            return false;
        }
        JobStreams older = new JobStreams(streams.client(), other, streams.timeout());
        try {
            if (older.marks().end() == null || older.tasks().counts().inFlight() > 0) {
                return true;
            }
        } catch (HadronException.NotFound deleted) {
            return true; // until the next list of documents lacks it
        }
        released.add(other.id());
        return false;
    }
}
