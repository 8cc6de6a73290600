package io.hadron.operations.job;

import io.hadron.client.HadronException;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.JobEnd;
import io.hadron.operations.work.JobListed;
import io.hadron.operations.work.Report;
import io.hadron.operations.work.StoredResult;
import io.hadron.operations.worker.Selector;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A job at one moment, joined from its streams and the workers' reports. */
public final class JobStatus {
    private static final String NO_INPUT =
            "The job has found no input. Check the path, match or stream of its source.";
    private static final String EXPIRED =
            "Its results were deleted after its keep time. The name stays, so that apply does not run it again.";

    private final JobStreams streams;
    private final @Nullable JobEnd end;
    private final boolean expired;
    private final Staff staff;
    private final JobState state;
    private final @Nullable String waitsFor;

    JobStatus(JobStreams streams, Supplier<List<Document>> jobs, Supplier<List<Report>> live) {
        this.streams = streams;
        JobStreams.Marks marks = streams.marks();
        end = marks.end();
        expired = marks.expired();
        List<Report> workers = end == null ? live.get() : List.of();
        staff = end == null ? Staff.of(streams.job(), workers) : Staff.NONE;
        long leased = staff.running() == 0 ? 0 : streams.tasks().counts().inFlight();
        JobListed listed = marks.listed();
        boolean done = end != null && end.outcome() == JobEnd.Outcome.DONE;
        long results =
                listed == null ? 0 : expired && done ? listed.total() : streams.countResults();
        state =
                JobState.of(
                        marks, new JobState.Counts(results, staff.running(), leased, staff.able()));
        boolean mayBeLocked =
                state.phase() == JobState.Phase.NOT_STARTED
                        && staff.able()
                        && streams.job().spec().lock() != null;
        String lock = mayBeLocked ? lockObstacle(streams, jobs.get(), workers) : null;
        waitsFor = lock == null ? staff.obstacle() : lock;
    }

    private static @Nullable String lockObstacle(
            JobStreams streams, List<Document> jobs, List<Report> workers) {
        try {
            return new JobLock(streams).obstacle(jobs, () -> workers);
        } catch (HadronException.Unauthorized hidden) {
            return "An older job that you may not read has the same lock.";
        }
    }

    public JobStreams streams() {
        return streams;
    }

    public JobState state() {
        return state;
    }

    /** Returns true if a live worker can run the unfinished job. */
    public boolean isStaffed() {
        return staff.able();
    }

    public boolean hasEnded() {
        return end != null;
    }

    /** Null unless the job is done, and still has its result. */
    public @Nullable StoredResult result() {
        return end == null || expired ? null : end.result();
    }

    /** The reason why nothing runs, with advice; null = none is known. */
    public @Nullable String waitsFor() {
        return waitsFor;
    }

    public JobRow row() {
        Document job = streams.job();
        StoredResult result = result();
        String note = state.total() == 0 && result != null ? NO_INPUT : staff.note();
        return new JobRow(
                job.id(),
                job.namespace(),
                job.name(),
                state.phase(),
                state.assignment(),
                new JobRow.Tasks(state.total(), state.open(), state.running(), state.done()),
                end == null || end.error().isEmpty() ? staff.error() : end.error(),
                waitsFor,
                expired ? EXPIRED : note,
                Objects.toString(job.spec().get("run"), ""),
                Objects.toString(job.spec().get("source"), ""),
                job.spec().lock(),
                List.copyOf(staff.busy()),
                Instant.ofEpochMilli(job.createdMs()),
                end == null ? null : Instant.ofEpochMilli(end.timeMs()),
                result == null ? null : result.size(),
                Selector.commandIn(job, waitsFor));
    }

    /**
     * Null if the job is done. A job that may still get done is UNAVAILABLE, and any other is
     * FAILED.
     */
    public @Nullable OperationFailure failure() {
        String name = streams.job().namespace() + "/" + streams.job().name();
        if (end == null) {
            return new OperationFailure(
                    FailureKind.UNAVAILABLE,
                    "job " + name + " is " + state.phase() + ", and has no result yet",
                    waitsFor == null
                            ? "wait for it: hadron job result " + name + " --wait"
                            : waitsFor);
        }
        return switch (end.outcome()) {
            case DONE -> null;
            case ERROR ->
                    OperationFailure.failed(
                            "job " + name + " has failed: " + end.error(),
                            "mend the cause, and submit the job under another name");
            case CANCELLED ->
                    OperationFailure.failed(
                            "job " + name + " was cancelled",
                            "the results of its finished tasks remain: hadron job result "
                                    + name
                                    + " --tasks");
        };
    }
}
