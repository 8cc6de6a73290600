package io.hadron.operations.job;

import io.hadron.client.Publisher;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Spelling;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import io.hadron.operations.work.JobEnd;
import io.hadron.operations.work.TaskResult;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** One job, bound to its id. Not thread-safe. */
public final class Job {
    private static final Duration LISTING_WAIT = Duration.ofSeconds(5);
    private static final long FIRST_PAUSE_MS = 20;
    private static final long LONGEST_PAUSE_MS = 500;

    private final Call call;
    private final Documents documents;
    private final JobStreams streams;

    private Job(Call call, Documents documents, Document job) {
        this.call = call;
        this.documents = documents;
        streams = new JobStreams(call.client(), job, call.timeout());
    }

    /** Fails as NOT_FOUND if there is no such job. */
    public static Job find(Call call, ObjectRef ref) {
        Documents documents = new Documents(call.admin(), ref.namespace());
        Document job = documents.find(Kind.JOB, ref.name());
        if (job == null) {
            List<String> names = documents.list(Kind.JOB).stream().map(Document::name).toList();
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    "there is no " + ref,
                    (Spelling.didYouMean(ref.name(), names)
                                    + " Submitted jobs are deleted after their keep time. List all: hadron job list")
                            .strip());
        }
        return new Job(call, documents, job);
    }

    /** As {@link #find}, but also fails if the job's results are deleted. */
    public static Job withResults(Call call, ObjectRef ref) {
        Job job = find(call, ref);
        if (job.streams.marks().expired()) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    "the results of " + ref + " were deleted after its keep time",
                    "to run it again, apply its document after: "
                            + JobOperations.deleteCommand(ref));
        }
        return job;
    }

    public JobStatus status() {
        return new JobStatus(streams, () -> documents.list(Kind.JOB), streams::liveWorkers);
    }

    /** Returns after the listing, or after five seconds. */
    public JobStatus awaitListing(Consumer<JobStatus> progress) throws InterruptedException {
        Deadline deadline = Deadline.after(LISTING_WAIT);
        return awaitEnd(status -> {
            progress.accept(status);
            return status.state().phase() == JobState.Phase.NOT_STARTED && !deadline.isOver();
        });
    }

    /** Returns at the job's end, or as soon as {@code goOn} returns false for a status. */
    public JobStatus awaitEnd(Predicate<JobStatus> goOn) throws InterruptedException {
        JobStatus status = status();
        for (long pause = FIRST_PAUSE_MS;
                !status.hasEnded() && goOn.test(status);
                pause = Math.min(2 * pause, LONGEST_PAUSE_MS)) {
            Thread.sleep(pause);
            status = status();
        }
        return status;
    }

    /**
     * Passes on the result of each task as it arrives, for as long as {@link #awaitEnd} waits.
     * Returns the last status.
     */
    public JobStatus followTasks(
            boolean ordered, Predicate<JobStatus> goOn, Consumer<TaskResult> each)
            throws InterruptedException {
        try (ResultCursor cursor = new ResultCursor(streams, ordered)) {
            JobStatus last =
                    awaitEnd(status -> {
                        drain(cursor, each);
                        return goOn.test(status);
                    });
            if (last.hasEnded()) {
                cursor.jobHasEnded();
                drain(cursor, each);
            }
            return last;
        }
    }

    private static void drain(ResultCursor cursor, Consumer<TaskResult> each) {
        for (TaskResult result = cursor.next(); result != null; result = cursor.next()) {
            each.accept(result);
        }
    }

    /** May be repeated. Reports a CONFLICT if the job has ended in another way. */
    public Report<JobRow> cancel() {
        try (Publisher seen = call.client().publisher(streams.job().owned(Owned.SEEN))) {
            seen.publish(JobEnd.cancelled(streams.nowMs()).event());
        }
        JobStatus status = status();
        Report<JobRow> report = Report.of(status.row());
        return status.state().phase() == JobState.Phase.CANCELLED
                ? report
                : report.withFailure(
                        new OperationFailure(
                                FailureKind.CONFLICT,
                                "job "
                                        + streams.job().name()
                                        + " has already ended as "
                                        + status.state().phase(),
                                "to remove it: "
                                        + JobOperations.deleteCommand(streams.job().ref())));
    }

    public JobStreams streams() {
        return streams;
    }
}
