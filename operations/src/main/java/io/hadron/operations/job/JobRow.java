package io.hadron.operations.job;

import io.hadron.operations.Absent;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A job, with its counts and the cause of its wait.
 *
 * @param id higher for younger jobs
 * @param namespace the namespace of the job
 * @param name its name in the namespace
 * @param state it has ended if it is DONE, ERROR or CANCELLED
 * @param assignment the share of the unfinished tasks that have a worker
 * @param tasks the numbers of its tasks
 * @param error why it has failed, or the last failure of a task that is tried again
 * @param waitsFor why nothing runs, with advice
 * @param note the text that its code has reported
 * @param run the name of its code
 * @param source the type of its input
 * @param lock older jobs with this lock run first
 * @param workers the workers that run its tasks now
 * @param createdAt when it was submitted
 * @param endedAt null until it has ended
 * @param resultBytes the size of its result; null unless it is DONE
 * @param command starts a matching worker; only if waitsFor advises it
 */
public record JobRow(
        long id,
        String namespace,
        String name,
        JobState.Phase state,
        JobState.Assignment assignment,
        Tasks tasks,
        @Nullable String error,
        @Nullable String waitsFor,
        @Nullable String note,
        String run,
        String source,
        @Nullable String lock,
        List<String> workers,
        Instant createdAt,
        @Nullable Instant endedAt,
        @Nullable Integer resultBytes,
        @Absent @Nullable String command) {

    /**
     * The numbers of the tasks of a job.
     *
     * @param total the sum of the others; 0 until the input is listed
     * @param open unfinished tasks without a worker
     * @param running tasks that workers run
     * @param done tasks with a result
     */
    public record Tasks(long total, long open, long running, long done) {}
}
